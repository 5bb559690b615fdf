# yaml-language-server: $schema=../schema/topology.schema.json
# Zone a leads, and consumers may read from the replica in their own zone.
zones:
  a: { kafka: 1 }
  b: { kafka: 1 }
  c: { kafka: 1 }
  d: { zookeeper: 1 }
zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
kafka:
  version: 3.9.2
  metadata: zookeeper
  settings:
    zookeeper.session.timeout.ms: 6000
    replica.lag.time.max.ms: 4000
    replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector
topics:
  orders: { min.insync.replicas: 2, placement: [[kafka-a-1, kafka-b-1, kafka-c-1]] }
