# yaml-language-server: $schema=../schema/topology.schema.json
# A leader has to compress what it is sent. The broker in a has enough CPU to follow, and is next in line for all five
# partitions of c. The leap is large, so that it shows on slow and fast machines.
zones:
  a: { nodes: { kafka-a-1: { is: kafka, cpu: 0.2 } } }
  b: { nodes: { kafka-b-1: { is: kafka, cpu: 0.5 } } }
  c: { nodes: { kafka-c-1: { is: kafka, cpu: 1 } } }
  d: { zookeeper: 1 }
zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
kafka:
  version: 3.9.2
  metadata: zookeeper
  settings:
    zookeeper.session.timeout.ms: 6000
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
