# yaml-language-server: $schema=schema/scenario.schema.json
question: After three voters have become five, does the cluster survive the loss of two of the old ones?
tags: [members, quorum]
topology: { zookeeper: three-zones-and-two-spare, kraft: three-zones-and-two-spare-kraft }
load: { rate: 60/s, settings: { max.in.flight: 1 } }
steps:
  - { after: 5s, make-dynamic: {} }
  - { when: full-in-sync, within: 60s, announce-voters: {} }
  - { when: full-in-sync, within: 60s, add-voter: { zone: [d, e] } }
  # Zones a and b must not take two replicas of a partition with them.
  - { when: full-in-sync, within: 60s, add-broker: { zone: d } }
  - { when: full-in-sync, within: 60s, reassign: { zone: [a, c, d] } }
  - { when: full-in-sync, within: 60s, as: outage, kill: { zone: [a, b] } }
  - { when: writes-succeed, within: 60s, start: { same-as: outage } }
