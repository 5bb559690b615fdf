# yaml-language-server: $schema=schema/scenario.schema.json
question: Does every acknowledged record survive when each zone in turn loses power?
tags: [zone, power]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load:
  producers: { producer: { rate: 60/s } }
  consumers: { consumer: { group: readers } }
steps:
  - repeat: each-zone
    steps:
      # Only what was written before a power failure is at risk, so the load runs first.
      - { after: 10s, when: full-in-sync, within: 60s, as: outage, power-off: { each: zone } }
      - { when: writes-as-predicted, within: 60s, power-on: { same-as: outage } }
