# yaml-language-server: $schema=../schema/scenario.schema.json
# KAFKA-15046: a broker that rolls a segment syncs a file while it holds the partition's lock, so producers wait for the
# disk although Kafka promises them no sync. With the fix, that sync runs in the background.
question: Do producers go on while a broker's disk takes no syncs?
tags: [known-bug, disk, zookeeper]
topology:
  zones: { a: { zookeeper: 1, kafka: 1 } }
  zookeeper: { version: 3.9.4 }
  kafka: { version: 3.6.0, metadata: zookeeper, settings: { log.segment.bytes: 1048576 } }
  topics: { orders: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
load: { rate: 50/s, record: 10000B }
steps:
  - { after: 2s, as: stall, stall-disk: { node: kafka-a-1, blocks: syncs } }
  # The stall must outlast the limit below.
  - { after: 12s, release-disk: { same-as: stall } }
expect: { producer: { unavailable-at-most: 4s } }
