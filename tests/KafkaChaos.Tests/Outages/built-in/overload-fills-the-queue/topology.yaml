# yaml-language-server: $schema=../schema/topology.schema.json
# As brokers-with-little-cpu, on KRaft.
zones:
  a: { nodes: { kafka-a-1: { is: kafka, cpu: 0.2 } } }
  b: { nodes: { kafka-b-1: { is: kafka, cpu: 0.5 } } }
  c: { nodes: { kafka-c-1: { is: kafka, cpu: 1 } } }
  d: { controllers: 1 }
kafka:
  version: 4.3.1
  metadata: kraft
  settings:
    broker.session.timeout.ms: 6000
    broker.heartbeat.interval.ms: 1000
topics:
  orders:
    min.insync.replicas: 2
    settings: { compression.type: gzip }
    placement:
      - [kafka-b-1, kafka-c-1, kafka-a-1]
      - [kafka-c-1, kafka-a-1, kafka-b-1]
      - [kafka-c-1, kafka-a-1, kafka-b-1]
      - [kafka-c-1, kafka-a-1, kafka-b-1]
      - [kafka-c-1, kafka-a-1, kafka-b-1]
      - [kafka-c-1, kafka-a-1, kafka-b-1]
