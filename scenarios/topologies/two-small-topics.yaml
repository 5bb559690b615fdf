# yaml-language-server: $schema=../schema/topology.schema.json
# The layout of break-unequal-replicas. No step touches its one voter.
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
    zookeeper.session.timeout.ms: 4000
    replica.lag.time.max.ms: 5000
    # A follower gets only a few records for each round trip, so a short delay keeps it from catching up.
    replica.fetch.max.bytes: 512
    # A broker that starts can't rely on its high watermark.
    replica.high.watermark.checkpoint.interval.ms: 3600000
    min.insync.replicas: 2
    offsets.topic.num.partitions: 1
    transaction.state.log.num.partitions: 1
topics:
  # Both partitions have the same leader, and each has another successor.
  orders: { placement: [kafka-a-1 kafka-b-1 kafka-c-1, kafka-a-1 kafka-c-1 kafka-b-1], min.insync.replicas: 2 }
  payments: { placement: [kafka-a-1 kafka-b-1 kafka-c-1], min.insync.replicas: 2, settings: { segment.ms: 10000 } }
