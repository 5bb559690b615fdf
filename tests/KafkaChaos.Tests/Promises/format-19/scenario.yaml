question: "Does this release of Kafka keep its metadata when KRaft controllers fail while their logs differ? (with the software of new)"
tags: [release, kraft]
tests: release
topology:
  zones:
    a: { controllers: 1 }
    b: { controllers: 1 }
    c: { controllers: 1 }
    d: { kafka: 1 }
  kafka: { metadata: kraft, settings: { metadata.log.max.record.bytes.between.snapshots: 20000, metadata.log.segment.ms: 3000, metadata.max.retention.ms: 15000, offsets.topic.num.partitions: 1 }, version: 4.4.0 }
  topics: { orders: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
load: { rate: 10/s }
steps:
  - { after: 2s, as: deposed, isolate: { role: controller, from: peers } }
  - { after: 9s, heal: { same-as: deposed } }
  - { when: quorum-whole, within: 60s, as: away, kill: { zone: c } }
  - { after: 45s, start: { same-as: away } }
  - { when: quorum-whole, within: 60s, as: ahead, isolate: { role: controller, from: peers } }
  - { after: 1s, as: crash, kill: { same-as: ahead } }
  - { when: writes-succeed, within: 60s, heal: { same-as: ahead } }
  - { after: 0s, start: { same-as: crash } }
  - { when: quorum-whole, within: 60s, kill: { zone: c } }
  - { after: 2s, kill: { zone: [a, b] } }
  - { after: 0s, start: { zone: c } }
  - { after: 0s, start: { zone: a } }
  - { when: writes-succeed, within: 60s, start: { zone: b } }
  - { when: quorum-whole, within: 60s, as: stall, stall-disk: { zone: [a, b, c] } }
  - { after: 300ms, as: dark, power-off: { zone: [a, b, c] } }
  - { after: 0s, release-disk: { same-as: stall } }
  - { after: 0s, power-on: { same-as: dark } }
expect: { stale-leader-at-most: 4s, quorum: { elected-within: 60s }, producer: { unavailable-at-most: 90s }, recovered-within: 60s }
