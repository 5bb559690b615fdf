# yaml-language-server: $schema=../schema/topology.schema.json
# As three-zones, on KRaft.
zones:
  a: &node-of-each { combined: 1 }
  b: *node-of-each
  c: *node-of-each
kafka:
  version: 3.9.2
  metadata: kraft
  settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3 }
topics:
  orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }
