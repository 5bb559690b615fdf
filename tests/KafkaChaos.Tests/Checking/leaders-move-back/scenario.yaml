question: Does an automatic rebalance cost records with acks=1?
topology:
  zones: { a: &n { zookeeper: 1, kafka: 1 }, b: *n, c: *n }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 6000, auto.leader.rebalance.enable: true, leader.imbalance.check.interval.seconds: 4, offsets.topic.num.partitions: 3 } }
  topics: { orders: { partitions: 6, replication: 3, min.insync.replicas: 2 } }
load: { rate: 300/s, acks: leader }
steps:
  - { after: 2s, as: out, stop: { node: kafka-a-1 } }
  - { after: 1s, slow: { node: kafka-a-1, toward: { node: [kafka-b-1, kafka-c-1] }, delay: 150ms } }
  - { after: 0s, start: { same-as: out } }
  - { when: full-in-sync, within: 60s, set-rate: { rate: 300/s, hold: 6s } }
  - { after: 0s, elect-leaders: {} }
