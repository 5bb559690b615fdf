question: What is left of Kafka when all voters come back with their snapshots, but without their transaction logs?
topology:
  zones: { a: &z { zookeeper: 1, kafka: 1 }, b: *z, c: { zookeeper: 1 } }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka:
    version: 3.9.2
    metadata: zookeeper
    settings: { zookeeper.session.timeout.ms: 6000, offsets.topic.num.partitions: 3 }
  topics: { payments: { partitions: 3, replication: 2, min.insync.replicas: 1 } }
load:
  producers: { till: { topic: payments, rate: 30/s, acks: all } }
steps:
  - { after: 5s, as: voters, stop: { zone: [a, b, c], only: zookeeper } }
  - { after: 0s, damage: { same-as: voters, file: log, which: all, how: missing } }
  - { after: 2s, as: brokers, kill: { zone: [a, b], only: kafka } }
  - { after: 2s, start: { same-as: voters } }
  - { after: 8s, start: { same-as: brokers } }
expect: { recovered-within: 30s }
