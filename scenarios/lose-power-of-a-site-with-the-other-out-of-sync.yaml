# yaml-language-server: $schema=schema/scenario.schema.json
# A replica in each site, and yet records are lost: the one that keeps its power had fallen out of the ISR.
question: What is lost when a site loses power while the replica in the other site is out of the in-sync set?
tags: [site, power, negative-control]

topology: { zookeeper: two-of-three-replicas-in-one-site, kraft: two-of-three-replicas-in-one-site-kraft }

# As in lose-power-of-two-zones-of-one-site.
load: { rate: 40/s, acks: all, idempotence: false, record: 100B }

steps:
  - { after: 5s, as: cut, isolate: { node: kafka-c-1, from: all } }
  # Writes go on once it has left the ISRs. No minute of load, as in the other two: this one need not show
  # that what is older was written back.
  - { when: writes-as-predicted, within: 60s, as: outage, power-off: { site: east } }
  # One zone after the other: brokers that are both back before there is a controller keep their leaders without an election.
  - { when: writes-as-predicted, within: 60s, power-on: { zone: a } }
  - { after: 0s, power-on: { zone: b } }
  - { after: 1s, heal: { same-as: cut } }

# The scenario asks for the loss: one without it would show that the replica had not been out of sync.
expect: { producer: { lost: { at-least: 1 } }, may-stop: { topics: [orders] } }
