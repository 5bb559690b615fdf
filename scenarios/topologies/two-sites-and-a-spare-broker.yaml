# yaml-language-server: $schema=../schema/topology.schema.json
# Site east has most of the voters, and site west most of the replicas. Zone d starts only when a step adds it.
sites: { east: [a], west: [c, d] }
distance: { east-west: 2ms }
zones:
  a: { zookeeper: 2, kafka: 1 }
  c: { zookeeper: 1, kafka: 2 }
  d: { kafka: 1 }
spare: d
zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
kafka:
  version: 3.9.2
  metadata: zookeeper
  settings: { zookeeper.session.timeout.ms: 10000 }
topics:
  orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }
