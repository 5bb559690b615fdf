# yaml-language-server: $schema=schema/scenario.schema.json
# Nobody dies here: the zone is isolated, its processes run on, and nobody's connection is closed.
question: Does the cluster carry on without loss when the zone of the controller can no longer reach anybody?
tags: [zone, network]

topology: { zookeeper: three-zones, kraft: three-zones-kraft }

load:
  producers: { producer: { rate: 60/s, acks: all, idempotence: true, record: 100B } }
  consumers: { consumer: { group: readers } }

steps:
  - { after: 5s, as: cut, isolate: { zone-of: { role: controller }, from: all } }
  - { when: writes-as-predicted, within: 60s, heal: { same-as: cut } }
