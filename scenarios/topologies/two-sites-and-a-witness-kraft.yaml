# yaml-language-server: $schema=../schema/topology.schema.json
# As two-sites-and-a-witness, on KRaft.
sites: { east: [a, b], west: [c, d], elsewhere: [w] }
zones:
  a: { combined: 1 }
  b: { kafka: 1 }
  c: { combined: 1 }
  d: { kafka: 1 }
  w: { controllers: 1 }
kafka: { version: 3.9.2, metadata: kraft, settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000 } }
topics:
  orders: { partitions: 4, replication: 4, min.insync.replicas: 2 }
