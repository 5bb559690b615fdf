# yaml-language-server: $schema=schema/scenario.schema.json
# No ZooKeeper: three controllers keep the metadata, and each is a broker, too, so that a zone that dies takes both.
question: Does a KRaft cluster keep its quorum and every acknowledged record when the zone of the active controller dies?
tags: [zone, kraft]

topology:
  sites: { site-1: [a], site-2: [b], site-3: [c] }
  zones:
    a: &node-of-each { combined: 1 }
    b: *node-of-each
    c: *node-of-each
  kafka:
    version: 3.9.2
    metadata: kraft
    # A broker that says nothing for this long is fenced, and loses its partitions.
    settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000, offsets.topic.num.partitions: 3 }
  topics:
    # One replica a zone; two of three must hold a record before it is acknowledged.
    orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }

load: { rate: 60/s, acks: all, idempotence: true, record: 100B, consumers: 1 }

steps:
  # Which node is the active controller is looked up when the step is due.
  - { after: 2s, as: outage, kill: { zone-of: { role: controller } } }
  - { when: writes-as-predicted, within: 60s, start: { same-as: outage } }
