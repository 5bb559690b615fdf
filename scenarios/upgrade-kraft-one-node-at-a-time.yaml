# yaml-language-server: $schema=schema/scenario.schema.json
# From the last line that could run on ZooKeeper to one that cannot. The level of the metadata stays the earlier one's,
# as it does until somebody raises it, so that the nodes of both lines run side by side.
question: Does a KRaft cluster go on being written while it is upgraded from Kafka 3.9 to 4.3, node by node?
tags: [upgrade, kraft]

topology:
  sites: { site-1: [a], site-2: [b], site-3: [c] }
  zones:
    a: &node-of-each { combined: 1 }
    b: *node-of-each
    c: *node-of-each
  kafka:
    version: 3.9.2
    metadata: kraft
    settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000 }
  topics:
    orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }

load: { rate: 60/s, acks: all, idempotence: true, record: 100B }

steps:
  # Each next node waits until all replicas and voters are in sync.
  - { after: 5s, upgrade: { site: [site-1, site-2, site-3], to: 4.3.1 } }
