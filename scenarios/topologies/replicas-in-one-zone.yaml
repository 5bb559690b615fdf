# yaml-language-server: $schema=../schema/topology.schema.json
# Both replicas of each partition are in one zone, as when brokers don't know their rack.
zones:
  a: { zookeeper: 1, kafka: 2 }
  b: { zookeeper: 1, kafka: 2 }
  c: { zookeeper: 1 }
zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 6000, offsets.topic.num.partitions: 3 } }
topics:
  orders: { min.insync.replicas: 1, placement: [[kafka-a-1, kafka-a-2], [kafka-b-1, kafka-b-2]] }
