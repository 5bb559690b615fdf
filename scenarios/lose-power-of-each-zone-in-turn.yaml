# yaml-language-server: $schema=schema/scenario.schema.json
question: Does every acknowledged record survive when each zone in turn loses power?
tags: [zone, power]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load: { rate: 60/s }
steps:
  - repeat: each-zone
    steps:
      - { when: full-in-sync, within: 60s, as: outage, power-off: { each: zone } }
      - { when: writes-succeed, within: 60s, power-on: { same-as: outage } }
