# yaml-language-server: $schema=../schema/topology.schema.json
# The same six in three zones of two sites: one site can be lost, the other can't.
sites: { east: [a, b], west: [c, d] }
distance: { east-west: 2ms }
zones:
  a: &node-of-each { zookeeper: 1, kafka: 1 }
  b: {}
  c: *node-of-each
  d: *node-of-each
zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
kafka:
  version: 3.9.2
  metadata: zookeeper
  # Survivors of an unresponsive ZooKeeper need 4 to 5 s to reconnect: shorter sessions would end with it.
  settings: { zookeeper.session.timeout.ms: 10000 }
topics:
  orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }
