question: "Do clients go on without loss or duplicates after they could not reach a partition leader? (on layout)"
tags: [network, clients]
topology:
  domains: { one: [a], two: [b], three: [c] }
  zones:
    a: { zookeeper: 1, kafka: 1 }
    b: { zookeeper: 1, kafka: 1 }
    c: { zookeeper: 1, kafka: 1 }
  zookeeper: { version: 3.9.4 }
  kafka: { version: 3.9.2, metadata: zookeeper }
  topics: { orders: { partitions: 6, replication: 3, min.insync.replicas: 2 } }
load: { rate: 60/s }
steps:
  - { after: 5s, as: cut, isolate: { leader-of: orders/0, from: clients } }
  - { after: 54s, heal: { same-as: cut } }
expect: { recovers-by-itself: false, producer: { lost: 0 } }
