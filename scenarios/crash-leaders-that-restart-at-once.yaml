# yaml-language-server: $schema=schema/scenario.schema.json
# A supervisor starts a dead broker again before its session ends, so the cluster may still take it for alive.
question: Does a partition go on when its leader crashes and restarts at once, three times in a row?
tags: [restart]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load: { rate: 60/s }
steps:
  - repeat: 3
    steps:
      - { when: full-in-sync, within: 60s, hard-restart: { leader-of: orders/0 } }
