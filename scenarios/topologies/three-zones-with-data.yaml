# yaml-language-server: $schema=../schema/topology.schema.json
# Three zones whose topic starts with data, and a spare broker.
zones:
  a: { zookeeper: 1, kafka: 1 }
  b: { zookeeper: 1, kafka: 1 }
  c: { zookeeper: 1, kafka: 1 }
  d: { kafka: 1 }
spare: d
zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
kafka:
  version: 3.9.2
  metadata: zookeeper
  settings:
    zookeeper.session.timeout.ms: 6000
    offsets.topic.num.partitions: 3
topics:
  orders: { partitions: 3, replication: 3, min.insync.replicas: 2, prefill: 512MiB }
