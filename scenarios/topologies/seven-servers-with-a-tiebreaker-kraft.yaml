# yaml-language-server: $schema=../schema/topology.schema.json
# As seven-servers-with-a-tiebreaker, on KRaft.
sites: { east: [a, b], west: [c, d], elsewhere: [w] }
distance: { east-west: 2ms, east-elsewhere: 10ms, west-elsewhere: 10ms }
zones:
  a: { controllers: 1, kafka: 2 }
  b: {}
  c: { controllers: 1, kafka: 2 }
  d: {}
  w: { controllers: 1 }
kafka:
  version: 4.3.1
  metadata: kraft
  settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000 }
topics:
  orders: { partitions: 6, replication: 4, min.insync.replicas: 2 }
