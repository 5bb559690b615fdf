# yaml-language-server: $schema=../schema/topology.schema.json
# As a-replica-in-each-site, on KRaft.
sites: { east: [a, b], west: [c, d] }
zones:
  a: { controllers: 1, kafka: 1 }
  b: {}
  c: { controllers: 2, kafka: 1 }
  d: {}
kafka: { version: 3.9.2, metadata: kraft, settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000, offsets.topic.num.partitions: 3 } }
topics:
  orders: { partitions: 4, replication: 2, min.insync.replicas: 2 }
