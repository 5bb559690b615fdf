question: acks=1 leader is cut from ZooKeeper while its successor is frozen.
topology:
  zones: { a: { kafka: 1 }, b: { kafka: 1 }, c: { zookeeper: 1 } }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 6000, offsets.topic.num.partitions: 2 } }
  topics: { t: { min.insync.replicas: 1, placement: [kafka-a-1 kafka-b-1, kafka-b-1 kafka-a-1] } }
load:
  producers: { p: { rate: 20/s, acks: leader } }
  consumers: { r: { group: g1 } }
steps:
  - { after: 2s, as: cut, isolate: { zone: a, from: zookeeper } }
  - { after: 10s, as: gc, pause: { zone: b } }
  - { after: 4s, heal: { same-as: cut } }
  - { after: 14s, resume: { same-as: gc } }
