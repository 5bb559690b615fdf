question: What happens?
topology:
  zones: { tor: { kafka: 1 }, mtl: { kafka: 1 }, van: { zookeeper: 1 } }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 4000, replica.lag.time.max.ms: 5000 } }
  topics: { tickets: { partitions: 4, replication: 2, min.insync.replicas: 2 } }
load:
  producers: { kiosk: { rate: 40/s } }
  consumers: { gate: { } }
steps:
  - { after: 2s, as: dns, hide-name: { node: zookeeper-van-1 } }
  - { after: 2s, as: crash, kill: { node: kafka-mtl-1 } }
  - { after: 1s, start: { same-as: crash } }
  - { after: 17s, restore-name: { same-as: dns } }
expect: { producer: { unavailable-at-most: 15s } }
