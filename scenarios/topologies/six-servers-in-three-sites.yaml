# yaml-language-server: $schema=../schema/topology.schema.json
# A voter and a replica in each of three sites: writing goes on, and every acknowledged record is in two of them.
sites: { east: [a, b], west: [c, d], north: [e] }
distance: { east-west: 2ms, east-north: 2ms, west-north: 2ms }
zones:
  a: { zookeeper: 1, kafka: 1 }
  b: {}
  c: { zookeeper: 1, kafka: 1 }
  d: {}
  e: { zookeeper: 1, kafka: 1 }
zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
kafka:
  version: 3.9.2
  metadata: zookeeper
  # Survivors of an unresponsive ZooKeeper need 4 to 5 s to reconnect: shorter sessions would end with it.
  # On two cores, creating the stock 50 partitions for offsets would slow down the final read.
  settings: { zookeeper.session.timeout.ms: 10000, offsets.topic.num.partitions: 3 }
topics:
  orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }
