# yaml-language-server: $schema=schema/scenario.schema.json
question: Can a zone be shut down for maintenance without a long pause for clients?
tags: [zone, restart]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load: { rate: 60/s }
steps:
  - { after: 5s, as: maintenance, stop: { zone-of: { role: controller } } }
  - { when: writes-as-predicted, within: 60s, start: { same-as: maintenance } }
