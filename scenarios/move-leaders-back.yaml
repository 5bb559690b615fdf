# yaml-language-server: $schema=schema/scenario.schema.json
# In production, Kafka does this by itself within five minutes of a broker's return, so one outage changes leaders twice.
question: Do writing and reading go on when a broker that has returned gets its partitions back?
tags: [restart]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load:
  producers:
    shop: { topic: orders, rate: 60/s }
  consumers:
    billing: { topic: orders, group: billing }
steps:
  - { after: 5s, as: crash, kill: { leader-of: orders/0 } }
  - { when: writes-as-predicted, within: 60s, start: { same-as: crash } }
  # Only a replica that is in sync can lead again.
  - { when: full-in-sync, within: 60s, elect-leaders: {} }
