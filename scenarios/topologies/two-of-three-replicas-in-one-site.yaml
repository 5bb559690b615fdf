# yaml-language-server: $schema=../schema/topology.schema.json
# The two replicas in east are enough for an acknowledgement. All voters are in west, so that only records can be lost.
sites: { east: [a, b], west: [c, d] }
zones:
  a: { kafka: 1 }
  b: { kafka: 1 }
  c: { zookeeper: 3, kafka: 1 }
  d: {}
zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
kafka:
  version: 3.9.2
  metadata: zookeeper
  # Survivors of an unresponsive ZooKeeper need 4 to 5 s to reconnect: shorter sessions would end with it.
  settings: { zookeeper.session.timeout.ms: 10000, offsets.topic.num.partitions: 3 }
topics:
  orders: { partitions: 4, replication: 3, min.insync.replicas: 2 }
