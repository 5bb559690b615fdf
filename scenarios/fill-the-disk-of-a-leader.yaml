# yaml-language-server: $schema=schema/scenario.schema.json
question: Do others take over from a broker whose disk is full, and does it return when there is room?
tags: [disk]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load: { rate: 60/s }
steps:
  - { after: 5s, as: full, fill-disk: { leader-of: orders/0 } }
  - { when: writes-as-predicted, within: 60s, empty: { same-as: full } }
