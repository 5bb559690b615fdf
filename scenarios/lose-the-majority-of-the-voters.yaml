# yaml-language-server: $schema=schema/scenario.schema.json
# A negative control: it passes only if the quorum is gone until the zone is back.
question: Does the quorum stop when the zone with most of the voters dies?
tags: [quorum, negative-control]
topology: { zookeeper: voters-in-two-zones, kraft: voters-in-two-zones-kraft }
load: { rate: 40/s }
steps:
  - { after: 3s, as: outage, kill: { zone: a } }
  - { when: writes-as-predicted, within: 60s, start: { same-as: outage } }
expect: { quorum: lost }
