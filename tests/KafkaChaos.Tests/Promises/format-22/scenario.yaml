question: Does our consumer group go on when its coordinator dies?
topology:
  zones:
    a: { zookeeper: 1, kafka: 1 }
    b: { zookeeper: 1, kafka: 1 }
    c: { zookeeper: 1, kafka: 1 }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 6000, offsets.topic.replication.factor: 3, offsets.topic.num.partitions: 3 } }
  topics:
    orders: { partitions: 3, replication: 3, min.insync.replicas: 2 }
load:
  producers:
    shop: { topic: orders, rate: 30/s }
  consumers:
    billing: { topic: orders, group: billing, members: 2 }
    audit: { topic: orders, group: audit, client: librdkafka }
steps:
  - { after: 5s, as: down, kill: { group-coordinator: billing } }
  - { after: 25s, start: { same-as: down } }
