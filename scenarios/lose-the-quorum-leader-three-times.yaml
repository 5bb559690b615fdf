# yaml-language-server: $schema=schema/scenario.schema.json
question: Does the quorum elect a new leader each time when its leader dies three times in a row?
tags: [quorum]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load: { rate: 60/s }
steps:
  - repeat: 3
    steps:
      - { when: full-in-sync, within: 60s, as: crash, kill: { role: quorum-leader } }
      - { when: writes-as-predicted, within: 60s, start: { same-as: crash } }
