# yaml-language-server: $schema=schema/scenario.schema.json
# A negative control. Kafka's tool times out, but the removal takes effect, and one of the two voters left is dead.
question: Is it noticed when the removal of a live controller costs the quorum, because another one is dead?
tags: [members, quorum, kraft, negative-control]
topology: three-zones-and-two-spare-kraft
load: { rate: 60/s, settings: { max.in.flight: 1 } }
steps:
  - { after: 5s, make-dynamic: {} }
  - { when: full-in-sync, within: 60s, as: outage, kill: { node: controller-c-1 } }
  - { when: writes-succeed, within: 60s, remove-voter: { node: controller-b-1 } }
  # The time shows that no leader is elected without the dead voter.
  - { after: 15s, start: { same-as: outage } }
expect:
  quorum: lost
