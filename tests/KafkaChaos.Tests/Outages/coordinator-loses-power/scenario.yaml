# Seed 5.
question: "What becomes of zk after this: power-off of zone: north, then slow-disk of leader-of: invoices/0 (iops: 5)?"
topology:
  zones:
    north: { zookeeper: 1, kafka: 1 }
    south: { zookeeper: 1, kafka: 1 }
    west: { zookeeper: 1, kafka: 1 }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 6000, replica.lag.time.max.ms: 6000, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3 } }
  topics: { invoices: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
load: { producers: { writer: { rate: 30/s } }, consumers: { readers: { topic: invoices, group: readers, members: 1 } } }
steps:
  - { after: 3s, as: fault-1, power-off: { zone: north } }
  - { after: 14s, as: fault-2, slow-disk: { leader-of: invoices/0, iops: 5 } }
  - { after: 14s, release-disk: { same-as: fault-2 } }
  - { after: 1s, power-on: { same-as: fault-1 } }
