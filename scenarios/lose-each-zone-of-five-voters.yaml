# yaml-language-server: $schema=schema/scenario.schema.json
question: Do five voters in three zones survive the loss of each zone, even of those with two voters?
tags: [zone, quorum]
topology: { zookeeper: five-voters, kraft: five-voters-kraft }
load: { rate: 60/s }
steps:
  - repeat: each-zone
    steps:
      - { when: full-in-sync, within: 60s, as: outage, kill: { each: zone } }
      - { when: writes-as-predicted, within: 60s, start: { same-as: outage } }
