# yaml-language-server: $schema=schema/scenario.schema.json
# Kafka's own way from ZooKeeper to KRaft, on its last line that has both. The controllers wait from the start on.
question: Does a cluster go on being written while it moves from ZooKeeper to KRaft?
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

load: { rate: 60/s, acks: all, idempotence: true, record: 100B }

steps:
  # The controllers copy the metadata once every broker knows them. A broker can hang if an ISR changes just then.
  - { after: 5s, migrate: { to: bridge, takeover: full-in-sync } }
  - { when: full-in-sync, within: 60s, migrate: { to: kraft } }
  # Until here there is a rollback.
  - { when: full-in-sync, within: 60s, migrate: { to: done } }
  - { when: full-in-sync, within: 60s, stop: { zone: [a, b, c], only: zookeeper } }
