# yaml-language-server: $schema=schema/scenario.schema.json
# An upgrade as its guides ask for it: first the ensemble, then the brokers, one node at a time, each on its own disk.
# Official images of Kafka begin with 3.7.0, so the first run builds one of 3.6.0.
question: Does a cluster go on being written while ZooKeeper and then Kafka are upgraded node by node?
tags: [upgrade, zookeeper]

topology:
  sites: { site-1: [a], site-2: [b], site-3: [c] }
  zones:
    a: &node-of-each { zookeeper: 1, kafka: 1 }
    b: *node-of-each
    c: *node-of-each
  zookeeper:
    version: 3.8.6
    settings: { tickTime: 500 }
  kafka:
    version: 3.6.0
    metadata: zookeeper
    # Brokers of both lines run side by side: the later ones must speak the earlier ones' protocol until all are there.
    # The last step raises it. From then on there is no rollback.
    settings: { zookeeper.session.timeout.ms: 6000, inter.broker.protocol.version: "3.6" }
  topics:
    orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }

load: { rate: 60/s, acks: all, idempotence: true, record: 100B }

steps:
  # Each next node waits until all replicas and voters are in sync, which is what wait: full-in-sync says by default.
  - { after: 5s, upgrade: { site: [site-1, site-2, site-3], only: zookeeper, to: 3.9.4 } }
  - { when: full-in-sync, within: 60s, upgrade: { site: [site-1, site-2, site-3], only: kafka, to: 3.9.2 } }
  - { when: full-in-sync, within: 60s, restart: { site: [site-1, site-2, site-3], only: kafka, settings: { inter.broker.protocol.version: "3.9" } } }
