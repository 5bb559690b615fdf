# yaml-language-server: $schema=../schema/topology.schema.json
# As follower-fetching, on KRaft.
zones:
  a: { kafka: 1 }
  b: { kafka: 1 }
  c: { kafka: 1 }
  d: { controllers: 1 }
kafka:
  version: 4.3.1
  metadata: kraft
  settings:
    broker.session.timeout.ms: 6000
    broker.heartbeat.interval.ms: 1000
    replica.lag.time.max.ms: 4000
    replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector
topics:
  orders: { min.insync.replicas: 2, placement: [[kafka-a-1, kafka-b-1, kafka-c-1]] }
