# yaml-language-server: $schema=schema/scenario.schema.json
# Two zones in two sites: each partition has a replica that keeps its power.
question: Does every acknowledged record survive when one broker stands in zone a, the other in zone c, and the site of a loses power?
tags: [site, power]

topology: { zookeeper: a-replica-in-each-site, kraft: a-replica-in-each-site-kraft }

# Not idempotent, as in lose-power-of-two-zones-of-one-site.
load: { rate: 80/s, acks: all, idempotence: false, record: 100B }

steps:
  # Only what was acknowledged before the failure is at risk. The kernel has written none of it back yet.
  - { after: 5s, as: outage, power-off: { site: east } }
  - { when: writes-as-predicted, within: 60s, power-on: { same-as: outage } }

# The replica that is left keeps the records, but acks=all needs both.
expect: { may-stop: { topics: [orders] } }
