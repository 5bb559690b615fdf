# yaml-language-server: $schema=schema/scenario.schema.json
question: Can a zone that is gone for good be replaced by another, so that the cluster survives the next loss?
tags: [members, quorum]
topology: { zookeeper: three-zones-and-two-spare, kraft: three-zones-and-two-spare-kraft }
load: { rate: 60/s, settings: { max.in.flight: 1 } }
steps:
  - { after: 5s, make-dynamic: {} }
  - { when: full-in-sync, within: 60s, announce-voters: {} }
  - { when: full-in-sync, within: 60s, kill: { zone: c } }
  - { when: writes-succeed, within: 60s, add-voter: { zone: d, in-place-of: { zone: c } } }
  - { when: writes-succeed, within: 60s, add-broker: { zone: d } }
  - { when: writes-succeed, within: 60s, remove-broker: { zone: c } }
  - { when: full-in-sync, within: 60s, as: outage, kill: { zone: a } }
  - { when: writes-succeed, within: 60s, start: { same-as: outage } }
