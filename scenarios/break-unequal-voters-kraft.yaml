# yaml-language-server: $schema=schema/scenario.schema.json
question: Does this release of Kafka keep its metadata when KRaft controllers fail while their logs differ?
tags: [release, kraft]
tests: release
topology:
  zones:
    a: { controllers: 1 }
    b: { controllers: 1 }
    c: { controllers: 1 }
    d: { kafka: 1 }
  kafka:
    version: 3.9.2
    metadata: kraft
    settings:
      # Controllers write snapshots all the time, and delete their older logs once a minute.
      metadata.log.max.record.bytes.between.snapshots: 20000
      metadata.log.segment.ms: 3000
      metadata.max.retention.ms: 15000
      offsets.topic.num.partitions: 1
  topics: { orders: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
load: { rate: 10/s }
# Time is the subject of every wait with after: it decides how far the voters drift apart, or which timeout passes.
steps:
  # A deposed leader still has clients. It must commit nothing, step down, and drop what it took.
  - { after: 2s, as: deposed, isolate: { role: controller, from: peers } }
  - { after: 9s, heal: { same-as: deposed } }

  # A follower stays away until the others have deleted the log that it needs, and gets a snapshot.
  - { when: quorum-whole, within: 60s, as: away, kill: { zone: c } }
  - { after: 45s, start: { same-as: away } }

  # The leader dies with records that no follower has, and returns with a log that it must truncate.
  - { when: quorum-whole, within: 60s, as: ahead, isolate: { role: controller, from: peers } }
  - { after: 1s, as: crash, kill: { same-as: ahead } }
  - { when: writes-succeed, within: 60s, heal: { same-as: ahead } }
  - { after: 0s, start: { same-as: crash } }

  # A stale voter comes back first. It must lose the election.
  - { when: quorum-whole, within: 60s, kill: { zone: c } }
  - { after: 2s, kill: { zone: [a, b] } }
  - { after: 0s, start: { zone: c } }
  - { after: 0s, start: { zone: a } }
  - { when: writes-succeed, within: 60s, start: { zone: b } }

  # All voters lose power with writes in flight. Whatever they acknowledge now is on no disk.
  - { when: quorum-whole, within: 60s, as: stall, stall-disk: { zone: [a, b, c] } }
  - { after: 300ms, as: dark, power-off: { zone: [a, b, c] } }
  - { after: 0s, release-disk: { same-as: stall } }
  - { after: 0s, power-on: { same-as: dark } }

# A leader must step down after 1.5 fetch timeouts, which is 3 s. The other limits only tell a hang from a wait.
expect:
  stale-leader-at-most: 4s
  quorum: { elected-within: 60s }
  producer: { unavailable-at-most: 90s }
  recovered-within: 60s
