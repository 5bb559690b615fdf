# yaml-language-server: $schema=../schema/topology.schema.json
# Two replicas in each of two sites, and one voter in a third place: writing goes on whichever of them fails.
sites: { east: [a, b], west: [c, d], elsewhere: [w] }
distance: { east-west: 2ms, east-elsewhere: 10ms, west-elsewhere: 10ms }
zones:
  a: { zookeeper: 1, kafka: 2 }
  b: {}
  c: { zookeeper: 1, kafka: 2 }
  d: {}
  w: { zookeeper: 1 }
zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
kafka:
  version: 3.9.2
  metadata: zookeeper
  # Survivors of an unresponsive ZooKeeper need 4 to 5 s to reconnect: shorter sessions would end with it.
  # On two cores, creating the stock 50 partitions for offsets would slow down the final read.
  settings: { zookeeper.session.timeout.ms: 10000, offsets.topic.num.partitions: 3 }
topics:
  orders: { partitions: 6, replication: 4, min.insync.replicas: 2 }
