# yaml-language-server: $schema=schema/scenario.schema.json
# What Kafka's manual leaves open: a zone fails when the metadata is in both places, or only the brokers have moved.
question: Does a move from ZooKeeper to KRaft survive the loss of a zone in each stage?
tags: [upgrade, migration, zone]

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
  - { after: 5s, migrate: { to: bridge, takeover: full-in-sync } }
  # The controller that leads the copy is in this zone.
  - { when: full-in-sync, within: 60s, as: first, kill: { zone-of: { role: controller } } }
  - { when: writes-succeed, within: 60s, start: { same-as: first } }
  - { when: full-in-sync, within: 60s, migrate: { to: kraft } }
  - { when: full-in-sync, within: 60s, kill: { zone: b } }
  - { when: writes-succeed, within: 60s, start: { zone: b } }
  - { when: full-in-sync, within: 60s, migrate: { to: done } }
  - { when: full-in-sync, within: 60s, kill: { zone: c } }
  - { when: writes-succeed, within: 60s, start: { zone: c } }
