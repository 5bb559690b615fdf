# yaml-language-server: $schema=../schema/topology.schema.json
# Two zones that share one site: it looks redundant, and the loss of east ends everything.
sites: { east: [a, b], west: [c, d] }
zones:
  a: { zookeeper: 2, kafka: 2 }
  b: { zookeeper: 1, kafka: 1 }
  c: {}
  d: {}
zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 10000 } }
topics:
  orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }
