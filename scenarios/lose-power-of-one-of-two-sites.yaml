# yaml-language-server: $schema=schema/scenario.schema.json
# Two zones in two sites: each partition has a replica that keeps its power.
question: Does every acknowledged record survive when one broker stands in zone a, the other in zone c, and the site of a loses power?
tags: [site, power]

topology: { zookeeper: a-replica-in-each-site, kraft: a-replica-in-each-site-kraft }

# Not idempotent, as in lose-power-of-two-zones-of-one-site.
load: { rate: 40/s, acks: all, idempotence: false, record: 100B }

steps:
  - { after: 20s, as: outage, power-off: { site: east } }
  - { after: 20s, power-on: { same-as: outage } }
