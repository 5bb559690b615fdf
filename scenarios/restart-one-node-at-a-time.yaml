# yaml-language-server: $schema=schema/scenario.schema.json
question: Can every node be restarted while clients write?
tags: [restart]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load:
  producers: { producer: { rate: 60/s } }
  consumers: { consumer: { group: readers } }
steps:
  - repeat: each-node
    steps:
      # The next node waits until all replicas are in sync.
      - { when: full-in-sync, within: 60s, restart: { each: node } }
