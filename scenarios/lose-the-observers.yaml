# yaml-language-server: $schema=schema/scenario.schema.json
question: Does the ensemble go on undisturbed when the zone with its observers dies?
tags: [quorum, zookeeper]
topology:
  zones:
    a: { zookeeper: 1 }
    b: { zookeeper: 1 }
    c: { zookeeper: 1 }
    far: { observers: 2 }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
steps:
  - { after: 3s, as: outage, kill: { zone: far } }
  - { when: writes-as-predicted, within: 60s, start: { same-as: outage } }
