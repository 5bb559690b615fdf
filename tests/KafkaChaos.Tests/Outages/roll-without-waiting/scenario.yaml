question: "Is anything lost when each broker is restarted before the one before is in sync? (on team)"
tags: [restart]
topology:
  zones:
    a: { zookeeper: 1, kafka: 1 }
    b: { zookeeper: 1, kafka: 1 }
    c: { zookeeper: 1, kafka: 1 }
  zookeeper: { version: 3.9.4 }
  kafka: { version: 3.9.2, metadata: zookeeper, settings: { min.insync.replicas: 2 } }
  topics:
    orders: { partitions: 12, replication: 3, min.insync.replicas: 2 }
    others: { partitions: 600, replication: 3, min.insync.replicas: 2, idle: true }
load: { rate: 60/s }
steps:
  - { after: 1s, restart: { zone: [a], only: kafka, wait: nothing } }
  - { after: 1s, restart: { zone: [b], only: kafka, wait: nothing } }
  - { after: 1s, restart: { zone: [c], only: kafka, wait: nothing } }
expect: { recovers-by-itself: true, producer: { lost: 0 } }
