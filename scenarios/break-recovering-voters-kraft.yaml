# yaml-language-server: $schema=schema/scenario.schema.json
question: Does this release of Kafka keep its metadata when KRaft controllers fail while they recover?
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
      # Segments roll all the time, and controllers delete those that a snapshot covers once a minute.
      metadata.log.max.record.bytes.between.snapshots: 20000
      metadata.log.segment.ms: 3000
      metadata.max.retention.ms: 15000
      offsets.topic.num.partitions: 1
  topics: { orders: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
load: { rate: 10/s }
# Time is the subject of every wait with after: it decides how far the voters drift apart, or which timeout passes.
steps:
  # A follower stays away until the others have deleted the log that it needs. It dies while it fetches a snapshot.
  - repeat: 1
    parts: [stale, second, third]
    among: { role: controllers }
    steps:
      - { after: 1s, kill: { part: stale } }
      - { after: 55s, slow: { part: stale, toward: { part: [second, third] }, delay: 300ms } }
      - { after: 0s, start: { part: stale, wait: nothing } }
      - { when: { moment: snapshot, of: { part: stale } }, within: 30s, kill: { part: stale } }
      - { after: 0s, heal: { part: stale } }
      - { after: 0s, start: { part: stale } }

  # A leader returns with records that nobody else has, and loses power as soon as it has truncated them.
  - repeat: 2
    steps:
      - { when: writes-succeed, within: 60s, as: ahead, isolate: { role: controller, from: peers } }
      - { when: writes-succeed, within: 60s, heal: { same-as: ahead, wait: nothing } }
      - { when: { moment: truncation, of: { same-as: ahead } }, within: 15s, power-off: { same-as: ahead } }
      - { after: 0s, power-on: { same-as: ahead } }

  # A second voter is lost during an election, and the next leader with the power of all, right after its first write.
  - repeat: 2
    parts: [second]
    among: { role: controllers }
    steps:
      - { when: writes-succeed, within: 60s, as: deposed, isolate: { role: controller, from: peers } }
      - { when: election, within: 15s, kill: { part: second } }
      - { after: 500ms, heal: { same-as: deposed, wait: nothing } }
      - { when: first-commit, within: 30s, as: dark, power-off: { role: controllers } }
      - { after: 0s, power-on: { same-as: dark } }

  # All disks hang through an election. Then every voter replays its log.
  - repeat: 2
    steps:
      - { when: writes-succeed, within: 60s, as: deposed, isolate: { role: controller, from: peers } }
      - { when: election, within: 15s, as: stall, stall-disk: { role: controllers, blocks: writes } }
      - { after: 0s, heal: { same-as: deposed, wait: nothing } }
      - { after: 3s, release-disk: { same-as: stall } }
      - { when: writes-succeed, within: 60s, as: all, kill: { role: controllers } }
      - { after: 0s, start: { same-as: all } }

# The steps stop the quorum on purpose, so these limits only tell a hang from a wait.
expect:
  quorum: { elected-within: 60s }
  producer: { unavailable-at-most: 90s }
  recovered-within: 60s
