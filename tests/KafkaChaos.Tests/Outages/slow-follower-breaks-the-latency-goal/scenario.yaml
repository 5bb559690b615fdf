question: One follower gets its packets late. Does the producer keep its latency goal?
topology:
  zones: { north: { zookeeper: 1, kafka: 1 }, south: { kafka: 1 } }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 6000, offsets.topic.num.partitions: 3 } }
  topics: { quotes: { min.insync.replicas: 1, placement: [kafka-north-1 kafka-south-1] } }
load:
  producers: { ticker: { rate: 10/s } }
steps:
  - { after: 3s, as: congestion, slow: { zone: south, delay: 200ms } }
  - { after: 8s, heal: { same-as: congestion } }
expect: { clients: { ticker: { p99-at-most: 150ms } } }
