# yaml-language-server: $schema=schema/scenario.schema.json
question: Does the cluster survive the loss of each of its zones?
tags: [zone]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load: { rate: 60/s }
steps:
  - repeat: each-zone
    steps:
      # A zone goes only when the one before is back in sync.
      - { when: full-in-sync, within: 60s, as: outage, kill: { each: zone } }
      - { when: writes-as-predicted, within: 60s, start: { same-as: outage } }
