question: Does a consumer group go on when the only replica of its offsets dies?
topology:
  zones: { a: &z { zookeeper: 1, kafka: 1 }, b: *z, c: *z }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka:
    version: 3.9.2
    metadata: zookeeper
    settings: { zookeeper.session.timeout.ms: 6000, offsets.topic.replication.factor: 1, offsets.topic.num.partitions: 1 }
  topics: { orders: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
load:
  producers: { shop: { rate: 15/s } }
  consumers: { readers: { group: billing } }
# One of the brokers has the group's offsets, and Kafka chooses which.
steps:
  - repeat: each-zone
    steps:
      - { when: full-in-sync, within: 60s, as: outage, kill: { each: zone, only: kafka } }
      - { after: 20s, start: { same-as: outage } }
