# yaml-language-server: $schema=schema/scenario.schema.json
# Until the controllers leave ZooKeeper, every stage has a rollback. A second attempt then begins anew.
question: Can a move from ZooKeeper to KRaft be undone while the cluster is written?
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
  - { after: 5s, migrate: { to: bridge, takeover: full-in-sync } }
  - { when: full-in-sync, within: 60s, migrate: { to: kraft } }
  # A disk that is replaced now has to fit ZooKeeper's brokers, too.
  - { when: full-in-sync, within: 60s, wipe: { node: kafka-b-1 } }
  - { when: full-in-sync, within: 60s, migrate: { to: bridge } }
  - { when: full-in-sync, within: 60s, migrate: { to: zookeeper } }
