# yaml-language-server: $schema=../../../../scenarios/schema/scenario.schema.json
question: Is every key for coordinators, data and load read?
topology:
  zones: { a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 } }
  kafka: { version: 4.3.1, metadata: kraft, cpu: 500m, eligible-leader-replicas: false, controller-min.insync.replicas: 1 }
  topics:
    orders: { partitions: 3, replication: 3, min.insync.replicas: 2, prefill: 2GiB }
load:
  producers:
    payments: { topic: orders, rate: 30/s, acks: all, transactions: 5, abort-every: 4 }
  consumers:
    readers: { topic: orders, group: billing }
steps:
  - { after: 2s, restart: { group-coordinator: billing } }
  - { after: 2s, restart: { transaction-coordinator: payments } }
  - { when: full-in-sync, within: 60s, elect-leaders: {} }
  - { after: 2s, set-rate: { producer: payments, rate: 300/s, hold: 20s } }
expect: { capacity: exceeded }
