question: "Does writing go on during the move from six-servers-in-a-and-b-kraft to seven-servers-with-a-tiebreaker-kraft, and afterward when a site loses power?"
tags: [members]
topology:
  domains: { east: [a, b], west: [c, d], elsewhere: [w] }
  distance: { east-west: 2ms, east-elsewhere: 10ms, west-elsewhere: 10ms }
  zones:
    a: { controllers: 2, kafka: 2 }
    b: { controllers: 1, kafka: 1 }
    c: { nodes: { kafka-c-1: { is: kafka }, kafka-c-2: { is: kafka }, controller-c-1: { is: controller } } }
    d: {}
    w: { nodes: { controller-w-1: { is: controller } } }
  kafka: { version: 4.3.1, metadata: kraft, settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000 } }
  topics: { orders: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
  spare: [kafka-c-1, kafka-c-2, controller-c-1, controller-w-1]
load: { rate: 60/s, acks: all, idempotence: true, record: 100B, settings: { max.in.flight: 1 } }
not-checked: ["This rehearsal used smaller copies of both layouts. Of today's, it left out 3 of 6 partitions."]
steps:
  - { after: 10s, make-dynamic: {  } }
  - { when: full-in-sync, within: 49s, add-broker: { node: [kafka-c-1, kafka-c-2] } }
  - { when: full-in-sync, within: 49s, reassign: { node: [kafka-a-1, kafka-a-2, kafka-c-1, kafka-c-2], topics: { orders: { partitions: 3, replication: 4, min.insync.replicas: 2 } }, throttle: 50000KB/s, wait: done } }
  - { when: full-in-sync, within: 49s, remove-broker: { node: [kafka-b-1] } }
  - { when: full-in-sync, within: 49s, announce-voters: {  } }
  - { when: full-in-sync, within: 49s, add-voter: { node: [controller-c-1] } }
  - { when: full-in-sync, within: 49s, add-voter: { node: [controller-w-1] } }
  - { when: full-in-sync, within: 49s, remove-voter: { node: [controller-a-2] } }
  - { when: full-in-sync, within: 49s, remove-voter: { node: [controller-b-1] } }
  - { when: full-in-sync, within: 49s, power-off: { site: east } }
  - { when: writes-succeed, within: 49s, power-on: { site: east } }
  - { when: full-in-sync, within: 49s, power-off: { site: west } }
  - { when: writes-succeed, within: 49s, power-on: { site: west } }
  - { when: full-in-sync, within: 49s, power-off: { site: elsewhere } }
  - { when: writes-succeed, within: 49s, power-on: { site: elsewhere } }
