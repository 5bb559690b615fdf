question: Do tickets flow when a broker is cut off?
topology:
  zones:
    x: { zookeeper: 1, kafka: 1 }
    y: { zookeeper: 1, kafka: 1 }
    z: { zookeeper: 1, kafka: 1 }
  zookeeper: { version: 3.9.4 }
  kafka: { version: 3.9.2, metadata: zookeeper }
  topics:
    tickets: { partitions: 3, replication: 2, min.insync.replicas: 2 }
    clicks: { partitions: 3, replication: 3, min.insync.replicas: 2 }
load:
  producers:
    booth: { topic: tickets, rate: 30/s, acks: all }
    web: { topic: clicks, rate: 30/s, acks: 1 }
  consumers:
    gate: { group: gate }
steps:
  - { after: 6s, as: cut, isolate: { zone: y, from: { zone: [x, z] } } }
  - { after: 48s, heal: { same-as: cut } }
expect:
  recovers-by-itself: true
  producer: { lost: 0 }
