# yaml-language-server: $schema=../schema/topology.schema.json
# As replicas-in-one-zone, on KRaft.
zones:
  a: { controllers: 1, kafka: 2 }
  b: { controllers: 1, kafka: 2 }
  c: { controllers: 1 }
kafka: { version: 3.9.2, metadata: kraft, settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000, offsets.topic.num.partitions: 3 } }
topics:
  orders: { min.insync.replicas: 1, placement: [[kafka-a-1, kafka-a-2], [kafka-b-1, kafka-b-2]] }
