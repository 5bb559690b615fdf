# yaml-language-server: $schema=../schema/topology.schema.json
# Three brokers and three voters in two zones that share one site.
sites: { east: [a, b], west: [c, d] }
distance: { east-west: 2ms }
zones:
  a: { zookeeper: 2, kafka: 2 }
  b: { zookeeper: 1, kafka: 1 }
  c: {}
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
