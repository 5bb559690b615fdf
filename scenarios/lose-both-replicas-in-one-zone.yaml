# yaml-language-server: $schema=schema/scenario.schema.json
# A negative control: it passes only if writes stop until the zone is back.
question: What stops when both replicas of a partition are in the zone that dies?
tags: [zone, negative-control]
topology: { zookeeper: replicas-in-one-zone, kraft: replicas-in-one-zone-kraft }
# One request at a time: with several in flight toward a broker that is just starting to lead, librdkafka can write a record twice.
load: { rate: 20/s, settings: { max.in.flight: 1 } }
steps:
  - { after: 5s, as: outage, kill: { zone-of: { leader-of: orders/0 } } }
  # The length of the outage is what this expects.
  - { after: 12s, start: { same-as: outage } }
expect: { producer: { unavailable-at-least: 12s } }
