# yaml-language-server: $schema=../schema/topology.schema.json
# As six-servers-in-a-and-b, on KRaft.
sites: { east: [a, b], west: [c, d] }
distance: { east-west: 2ms }
zones:
  a: { controllers: 2, kafka: 2 }
  b: { controllers: 1, kafka: 1 }
  c: {}
  d: {}
kafka:
  version: 4.3.1
  metadata: kraft
  settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000 }
topics:
  orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }
