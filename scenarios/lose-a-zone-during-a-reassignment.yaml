# yaml-language-server: $schema=schema/scenario.schema.json
# Kafka throttles nothing that fits into one fetch of 1 MB. So the records are large, and the load begins early.
question: Does a reassignment finish without losing a record when a zone dies in the middle of it?
tags: [members, zone]
topology: { zookeeper: three-zones-and-two-spare, kraft: three-zones-and-two-spare-kraft }
load: { rate: 60/s, record: 16KB, settings: { max.in.flight: 1 } }
steps:
  # The load writes the data that the reassignment has to copy.
  - { after: 15s, add-broker: { zone: d } }
  - { when: full-in-sync, within: 60s, reassign: { zone: [a, b, d], throttle: 10KB/s, wait: nothing } }
  - { after: 1s, as: outage, kill: { zone: a } }
  - { when: writes-succeed, within: 60s, start: { same-as: outage } }
  - { when: every-node-serves, within: 60s, reassign: { zone: [a, b, d] } }
  - { when: full-in-sync, within: 60s, remove-broker: { zone: c } }
