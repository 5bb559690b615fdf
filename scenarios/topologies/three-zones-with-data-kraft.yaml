# yaml-language-server: $schema=../schema/topology.schema.json
# As three-zones-with-data, on KRaft.
zones:
  a: { combined: 1 }
  b: { combined: 1 }
  c: { combined: 1 }
  d: { kafka: 1 }
spare: d
kafka:
  version: 4.3.1
  metadata: kraft
  settings:
    broker.session.timeout.ms: 6000
    broker.heartbeat.interval.ms: 1000
    offsets.topic.num.partitions: 3
topics:
  orders: { partitions: 3, replication: 3, min.insync.replicas: 2, prefill: 512MiB }
