# yaml-language-server: $schema=../schema/topology.schema.json
# Two sites with brokers, and a voter in a third place: the quorum survives the loss of any one of them.
sites: { east: [a, b], west: [c, d], elsewhere: [w] }
zones:
  a: { zookeeper: 1, kafka: 2 }
  b: {}
  c: { zookeeper: 1, kafka: 2 }
  d: {}
  # The witness: a vote, and no broker. It saves the quorum and nothing else.
  w: { zookeeper: 1 }
zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 10000 } }
topics:
  orders: { partitions: 6, replication: 4, min.insync.replicas: 2 }
  payments: { partitions: 6, replication: 4, min.insync.replicas: 3 }
