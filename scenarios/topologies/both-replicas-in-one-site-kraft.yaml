# yaml-language-server: $schema=../schema/topology.schema.json
# As both-replicas-in-one-site, on KRaft.
sites: { east: [a, b], west: [c, d] }
zones:
  a: { controllers: 1, kafka: 1 }
  b: { kafka: 1 }
  c: { controllers: 2 }
  d: {}
kafka: { version: 3.9.2, metadata: kraft, settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000, offsets.topic.num.partitions: 3 } }
topics:
  orders: { partitions: 4, replication: 2, min.insync.replicas: 2 }
