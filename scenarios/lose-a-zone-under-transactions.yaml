# yaml-language-server: $schema=schema/scenario.schema.json
question: Does a zone loss leave every transaction whole, and does a consumer group read each exactly as committed?
tags: [zone, clients]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load:
  producers:
    bank: { topic: orders, rate: 60/s, transactions: 12 }
  consumers:
    billing: { topic: orders, group: billing, members: 2 }
steps:
  - { after: 5s, as: outage, kill: { zone-of: { leader-of: orders/0 } } }
  - { when: writes-as-predicted, within: 60s, start: { same-as: outage } }
