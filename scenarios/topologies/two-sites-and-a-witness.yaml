# yaml-language-server: $schema=../schema/topology.schema.json
# Two sites with brokers. The witness in a third place has a vote and no data. Any one site may be lost.
sites: { east: [a, b], west: [c, d], elsewhere: [w] }
zones:
  a: { zookeeper: 1, kafka: 1 }
  b: { kafka: 1 }
  c: { zookeeper: 1, kafka: 1 }
  d: { kafka: 1 }
  w: { zookeeper: 1 }
zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 6000 } }
topics:
  # Two replicas in each site.
  orders: { partitions: 4, replication: 4, min.insync.replicas: 2 }
