question: Is every key for coordinators, data and load read?
topology:
  zones: { a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 } }
  kafka: { version: 4.3.1, metadata: kraft }
  topics:
    orders: { partitions: 3, replication: 3, min.insync.replicas: 2 }
load:
  producers:
    payments: { topic: orders, rate: 30/s, acks: all, transactions: 5 }
  consumers:
    readers: { topic: orders, group: billing }
steps:
  - { after: 2s, restart: { group-coordinator: billing } }
  - { after: 2s, restart: { transaction-coordinator: payments } }
