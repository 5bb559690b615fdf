# yaml-language-server: $schema=schema/scenario.schema.json
question: Is every transaction committed or aborted as a whole when its coordinator dies?
tags: [clients]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load:
  producers:
    bank: { topic: orders, rate: 60/s, transactions: 12 }
  consumers:
    audit: { topic: orders }
steps:
  - { after: 3s, as: outage, kill: { transaction-coordinator: bank } }
  - { when: writes-as-predicted, within: 60s, start: { same-as: outage } }
