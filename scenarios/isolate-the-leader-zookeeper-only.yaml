# yaml-language-server: $schema=schema/scenario.schema.json
# The old leader runs on, and must acknowledge nothing that the others don't have.
question: Does the ensemble go on without losing a znode when its leader can no longer reach anybody?
tags: [quorum, network, zookeeper]
topology:
  zones: { a: { zookeeper: 1 }, b: { zookeeper: 1 }, c: { zookeeper: 1 } }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
steps:
  - { after: 3s, as: cut, isolate: { role: zookeeper-leader, from: all } }
  - { when: writes-as-predicted, within: 60s, heal: { same-as: cut } }
