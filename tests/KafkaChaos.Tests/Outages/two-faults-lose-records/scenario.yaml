question: One broker loses power, and later another loses its disk. Which fault takes which records?
topology:
  zones: { north: { kafka: 1 }, south: { kafka: 1 }, west: { zookeeper: 1 } }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 6000, offsets.topic.num.partitions: 3 } }
  topics: { clicks: { min.insync.replicas: 1, placement: [kafka-north-1, kafka-south-1] } }
load: { rate: 20/s, idempotence: false }
steps:
  - { after: 3s, as: outage, power-off: { zone: north } }
  - { after: 7s, power-on: { same-as: outage } }
  - { after: 2s, wipe: { zone: south } }
