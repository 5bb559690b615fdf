question: Do all acknowledged records outlive the kill of one of two brokers?
topology:
  zones: { a: { zookeeper: 1, kafka: 1 }, b: { kafka: 1 } }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 6000 } }
  topics: { orders: { partitions: 2, replication: 2, min.insync.replicas: 1 } }
load: { rate: 10/s, acks: all, idempotence: true, record: 100B }
steps:
  - { after: 2s, as: outage, kill: { node: kafka-b-1 } }
  - { after: 8s, start: { same-as: outage } }
