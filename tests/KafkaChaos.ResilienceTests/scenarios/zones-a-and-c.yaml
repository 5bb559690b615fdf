question: What stops when the nodes are in two sites, and the one with most voters loses power?
topology:
  sites: { east: [a], west: [c] }
  zones:
    a: { zookeeper: 2, kafka: 1 }
    c: { zookeeper: 1, kafka: 2 }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 10000 } }
  topics: { orders: { partitions: 4, replication: 3, min.insync.replicas: 2 } }
load: { rate: 40/s, acks: all, idempotence: false }
steps:
  - { after: 5s, as: outage, power-off: { site: east } }
  - { after: 25s, power-on: { same-as: outage } }
