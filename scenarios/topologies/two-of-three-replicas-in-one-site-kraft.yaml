# yaml-language-server: $schema=../schema/topology.schema.json
# As two-of-three-replicas-in-one-site, on KRaft. The controllers are no part of the question, so one will do.
sites: { east: [a, b], west: [c, d] }
zones:
  a: { kafka: 1 }
  b: { kafka: 1 }
  c: { controllers: 1, kafka: 1 }
  d: {}
kafka: { version: 3.9.2, metadata: kraft, settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000, offsets.topic.num.partitions: 3 } }
topics:
  orders: { partitions: 4, replication: 3, min.insync.replicas: 2 }
