# yaml-language-server: $schema=../schema/topology.schema.json
# As three-zones-and-two-spare, on KRaft.
zones:
  a: { controllers: 1, kafka: 1 }
  b: { controllers: 1, kafka: 1 }
  c: { controllers: 1, kafka: 1 }
  d: { controllers: 1, kafka: 1 }
  e: { controllers: 1 }
spare: [d, e]
kafka:
  version: 4.3.1
  metadata: kraft
  settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000 }
topics:
  orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }
