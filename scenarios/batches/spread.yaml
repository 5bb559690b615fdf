# yaml-language-server: $schema=../schema/batch.schema.json
# Each site of four layouts loses power: what does a building take with it?
scenarios: ../lose-power-of-one-of-two-sites.yaml
topologies:
  - ../topologies/six-servers-in-a-and-b.yaml
  - ../topologies/six-servers-in-a-and-c.yaml
  - ../topologies/seven-servers-with-a-tiebreaker.yaml
  - ../topologies/six-servers-in-three-sites.yaml
spread: true
