# yaml-language-server: $schema=schema/scenario.schema.json
# Two zones that share one site: both replicas of every partition lose power together.
question: What is lost when both brokers stand in zones a and b of one site, and the site loses power?
tags: [site, power, negative-control]

topology: { zookeeper: both-replicas-in-one-site, kraft: both-replicas-in-one-site-kraft }

# Brokers that lost the sequences of an idempotent producer refuse its next records, for minutes or for good: this one
# writes on, so that the run shows the loss alone.
load: { rate: 40/s, acks: all, idempotence: false, record: 100B }

steps:
  # Kafka acknowledges from the page cache. By default a kernel writes back what is older than 30 s, so that a load of
  # 60 s leaves something on the disks and something not. What yours does stands in the verdict.
  - { after: 60s, as: outage, power-off: { site: east } }
  # One zone after the other: brokers that are both back before there is a controller keep their leaders without an election.
  - { when: writes-as-predicted, within: 60s, power-on: { zone: a } }
  - { after: 0s, power-on: { zone: b } }

# The scenario asks for the loss: one without it would show that the power was not really gone.
expect: { producer: { lost: { at-least: 1 } }, may-stop: { topics: [orders] } }
