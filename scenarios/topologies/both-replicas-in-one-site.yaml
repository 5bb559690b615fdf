# yaml-language-server: $schema=../schema/topology.schema.json
# Zones a and b share one site, which holds both replicas of every partition. The majority of the voters is in the other,
# so that only records can be lost.
sites: { east: [a, b], west: [c, d] }
zones:
  a: { zookeeper: 1, kafka: 1 }
  b: { kafka: 1 }
  c: { zookeeper: 2 }
  d: {}
zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
kafka:
  version: 3.9.2
  metadata: zookeeper
  # Survivors of an unresponsive ZooKeeper need 4 to 5 s to reconnect: shorter sessions would end with it.
  settings: { zookeeper.session.timeout.ms: 10000, offsets.topic.num.partitions: 3 }
topics:
  orders: { partitions: 4, replication: 2, min.insync.replicas: 2 }
