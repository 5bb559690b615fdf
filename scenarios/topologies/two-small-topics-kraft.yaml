# yaml-language-server: $schema=../schema/topology.schema.json
# As two-small-topics, on KRaft.
zones:
  a: { kafka: 1 }
  b: { kafka: 1 }
  c: { kafka: 1 }
  d: { controllers: 1 }
kafka:
  version: 3.9.2
  metadata: kraft
  settings:
    broker.session.timeout.ms: 4000
    broker.heartbeat.interval.ms: 500
    replica.lag.time.max.ms: 5000
    replica.fetch.max.bytes: 512
    replica.high.watermark.checkpoint.interval.ms: 3600000
    min.insync.replicas: 2
    offsets.topic.num.partitions: 1
    transaction.state.log.num.partitions: 1
topics:
  orders: { placement: [kafka-a-1 kafka-b-1 kafka-c-1, kafka-a-1 kafka-c-1 kafka-b-1], min.insync.replicas: 2 }
  payments: { placement: [kafka-a-1 kafka-b-1 kafka-c-1], min.insync.replicas: 2, settings: { segment.ms: 10000 } }
