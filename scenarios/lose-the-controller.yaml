# yaml-language-server: $schema=schema/scenario.schema.json
question: Does another node take over when the controller dies?
tags: [quorum]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load:
  producers: { producer: { rate: 60/s } }
  consumers: { consumer: { group: readers } }
steps:
  - { after: 5s, as: crash, kill: { role: controller } }
  - { when: writes-as-predicted, within: 60s, start: { same-as: crash } }
