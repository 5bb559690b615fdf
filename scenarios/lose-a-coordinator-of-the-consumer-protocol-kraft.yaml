# yaml-language-server: $schema=schema/scenario.schema.json
question: Does a group with Kafka 4's consumer protocol read on when its coordinator dies?
tags: [clients, kraft]
topology:
  zones: { a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 } }
  kafka: { version: 4.3.1, metadata: kraft, settings: { offsets.topic.num.partitions: 3 } }
  topics:
    orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }
load:
  producers:
    shop: { topic: orders, rate: 60/s }
  consumers:
    billing: { topic: orders, group: billing, members: 2, settings: { group.protocol: consumer } }
steps:
  # By then two heartbeats have given the second member its partitions.
  - { after: 11s, as: outage, kill: { group-coordinator: billing } }
  - { when: writes-as-predicted, within: 60s, start: { same-as: outage } }
