# yaml-language-server: $schema=schema/scenario.schema.json
# A frozen leader closes no connection, so its followers give it up only after syncLimit ticks.
question: Does the ensemble elect another leader when its leader hangs, and does the old one rejoin when it wakes up?
tags: [quorum, zookeeper]
topology:
  zones: { a: { zookeeper: 1 }, b: { zookeeper: 1 }, c: { zookeeper: 1 } }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
steps:
  - { after: 3s, as: hang, pause: { role: zookeeper-leader } }
  - { when: writes-as-predicted, within: 60s, resume: { same-as: hang } }
