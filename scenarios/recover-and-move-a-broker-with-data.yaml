# yaml-language-server: $schema=schema/scenario.schema.json
question: How fast does a broker with data recover from a power loss, refill an empty disk, and hand its replicas over?
tags: [data, power, members]
topology: { zookeeper: three-zones-with-data, kraft: three-zones-with-data-kraft }
load:
  producers:
    shop: { rate: 60/s }
  consumers:
    billing: { group: billing }
steps:
  - { after: 3s, as: outage, power-off: { zone: c } }
  - { when: writes-as-predicted, within: 60s, power-on: { same-as: outage } }
  - { when: full-in-sync, within: 2m, wipe: { zone: c, only: kafka } }
  - { when: full-in-sync, within: 2m, add-broker: { zone: d } }
  - { when: full-in-sync, within: 2m, reassign: { zone: [a, b, d] } }
