question: What is lost when zones a and b are one site, and it loses power?
topology:
  sites: { east: [a, b] }
  zones:
    a: { zookeeper: 2, kafka: 2 }
    b: { zookeeper: 1, kafka: 1 }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 10000 } }
  topics: { orders: { partitions: 4, replication: 3, min.insync.replicas: 2 } }
load: { rate: 40/s, acks: all, idempotence: false }
steps:
  - { after: 5s, as: outage, power-off: { site: east } }
  - { after: 25s, power-on: { same-as: outage } }
expect: { producer: { lost: { at-least: 1 } } }
