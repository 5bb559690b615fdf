# yaml-language-server: $schema=../schema/topology.schema.json
# The same six in two sites. One of them has most of the voters, the other most of the replicas.
sites: { east: [a, b], west: [c, d] }
distance: { east-west: 2ms }
zones:
  a: { zookeeper: 2, kafka: 1 }
  b: {}
  c: { zookeeper: 1, kafka: 2 }
  d: {}
zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
kafka:
  version: 3.9.2
  metadata: zookeeper
  # Survivors of an unresponsive ZooKeeper need 4 to 5 s to reconnect: shorter sessions would end with it.
  # On two cores, creating the stock 50 partitions for offsets would slow down the final read.
  settings: { zookeeper.session.timeout.ms: 10000, offsets.topic.num.partitions: 3 }
topics:
  orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }
