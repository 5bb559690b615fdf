# yaml-language-server: $schema=../schema/batch.schema.json
# Each site of four layouts loses power: what does a site take with it?
scenarios: lose-power-of-one-of-two-sites
# The first answer compares the first two.
topologies:
  - six-servers-in-a-and-b
  - six-servers-in-a-and-c
  - seven-servers-with-a-tiebreaker
  - six-servers-in-three-sites
spread: true
