# yaml-language-server: $schema=schema/scenario.schema.json
question: Do the others take over from a zone that hangs without a word, and does it rejoin when it wakes up?
tags: [zone]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load: { rate: 60/s, acks: all, idempotence: true, record: 100B }
steps:
  # The frozen broker is taken for dead, and wakes up as a controller that is none any more.
  - { after: 5s, as: hang, pause: { zone-of: { role: controller } }, skew-at-most: 1s }
  - { when: writes-as-predicted, within: 60s, resume: { same-as: hang } }
