# yaml-language-server: $schema=schema/scenario.schema.json
question: Does a consumer group read on, and skip nothing, when its coordinator dies?
tags: [clients]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load:
  producers:
    shop: { topic: orders, rate: 60/s }
  consumers:
    billing: { topic: orders, group: billing, members: 2 }
steps:
  - { after: 3s, as: outage, kill: { group-coordinator: billing } }
  - { when: writes-as-predicted, within: 60s, start: { same-as: outage } }
