# yaml-language-server: $schema=../schema/topology.schema.json
# Three zones, but two of them share one site: two of three replicas and votes go with it.
sites: { east: [a, b], west: [c, d] }
zones:
  a: { zookeeper: 1, kafka: 1 }
  b: { zookeeper: 1, kafka: 1 }
  c: { zookeeper: 1, kafka: 1 }
  d: {}
zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 10000 } }
topics:
  orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }
