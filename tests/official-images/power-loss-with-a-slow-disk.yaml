# yaml-language-server: $schema=../../scenarios/schema/scenario.schema.json
question: Does every acknowledged record survive when a zone loses power while its disk is slow?
topology:
  zones: { east: &node { combined: 1 }, west: *node, north: *node }
  kafka:
    version: 4.3.1
    metadata: kraft
    image: official
    settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000 }
  topics:
    orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }
load: { rate: 60/s }
steps:
  - { after: 5s, as: slow, slow-disk: { zone: east, iops: 10 } }
  - { after: 10s, as: outage, power-off: { zone: east } }
  - { when: writes-succeed, within: 60s, release-disk: { same-as: slow } }
  - { after: 1s, power-on: { same-as: outage } }
