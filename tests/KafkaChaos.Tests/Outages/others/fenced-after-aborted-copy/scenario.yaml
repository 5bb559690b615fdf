# yaml-language-server: $schema=schema/scenario.schema.json
# The copy takes a quarter of a second. Whoever leads the controllers next begins it anew.
question: Does a move from ZooKeeper to KRaft survive the death of the controller that copies the metadata?
tags: [upgrade, migration]

topology:
  sites: { site-1: [a], site-2: [b], site-3: [c] }
  zones:
    a: &node-of-each { zookeeper: 1, controllers: 1, kafka: 1 }
    b: *node-of-each
    c: *node-of-each
  zookeeper:
    version: 3.9.4
    settings: { tickTime: 500 }
  kafka:
    version: 3.9.2
    metadata: zookeeper
    settings: { zookeeper.session.timeout.ms: 6000, broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000 }
  topics:
    orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }
    # Nobody writes to it: it makes the copy longer.
    archive: { partitions: 60, replication: 3, min.insync.replicas: 2 }

load:
  producers:
    orders: { topic: orders, rate: 60/s, acks: all, idempotence: true, record: 100B }

steps:
  - { after: 5s, migrate: { to: bridge, crash: controller } }
  - { when: full-in-sync, within: 60s, migrate: { to: kraft } }
  - { when: full-in-sync, within: 60s, migrate: { to: done } }
