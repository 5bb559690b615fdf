# yaml-language-server: $schema=schema/scenario.schema.json
question: Does the cluster keep up when the load grows twentyfold?
tags: [load]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load: { rate: 100/s }
steps:
  - { after: 3s, set-rate: { rate: 500/s } }
  - { after: 5s, set-rate: { rate: 2000/s, hold: 5s } }
expect: { clients: { producer: { p99-at-most: 2s } } }
