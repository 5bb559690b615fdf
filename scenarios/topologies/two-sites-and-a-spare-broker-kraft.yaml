# yaml-language-server: $schema=../schema/topology.schema.json
# As two-sites-and-a-spare-broker, on KRaft.
sites: { east: [a], west: [c, d] }
distance: { east-west: 2ms }
zones:
  a: { controllers: 2, kafka: 1 }
  c: { controllers: 1, kafka: 2 }
  d: { kafka: 1 }
spare: d
kafka:
  version: 3.9.2
  metadata: kraft
  settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000 }
topics:
  orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }
