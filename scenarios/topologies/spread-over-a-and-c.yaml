# yaml-language-server: $schema=../schema/topology.schema.json
# Two zones in two sites. The quorum and orders survive the loss of site west, which has only one of the voters.
sites: { east: [a, b], west: [c, d] }
zones:
  a: { zookeeper: 2, kafka: 2 }
  b: {}
  c: { zookeeper: 1, kafka: 2 }
  d: {}
zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 10000 } }
topics:
  # Two replicas on each side. With min.insync.replicas 2 one side can write alone, and could hold all in-sync replicas.
  orders: { partitions: 6, replication: 4, min.insync.replicas: 2 }
  # With 3 no side holds all in-sync replicas: nothing acknowledged is lost, and writing stops with either side.
  payments: { partitions: 6, replication: 4, min.insync.replicas: 3 }
