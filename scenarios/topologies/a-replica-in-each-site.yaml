# yaml-language-server: $schema=../schema/topology.schema.json
# A replica in each site. The majority of the voters is in west.
sites: { east: [a, b], west: [c, d] }
zones:
  a: { zookeeper: 1, kafka: 1 }
  b: {}
  c: { zookeeper: 2, kafka: 1 }
  d: {}
zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
kafka:
  version: 3.9.2
  metadata: zookeeper
  # Survivors of an unresponsive ZooKeeper need 4 to 5 s to reconnect: shorter sessions would end with it.
  settings: { zookeeper.session.timeout.ms: 10000, offsets.topic.num.partitions: 3 }
topics:
  orders: { partitions: 4, replication: 2, min.insync.replicas: 2 }
