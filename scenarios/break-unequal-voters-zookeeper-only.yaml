# yaml-language-server: $schema=schema/scenario.schema.json
question: Does this release of ZooKeeper keep its guarantees when voters fail while their logs differ?
tags: [release, zookeeper]
tests: release
topology:
  zones:
    a: { zookeeper: 1 }
    b: { zookeeper: 1 }
    c: { zookeeper: 1 }
  # Servers write snapshots all the time. One that is over 500 transactions behind gets a snapshot from the leader.
  zookeeper: { version: 3.9.4, settings: { tickTime: 500, snapCount: 100, snapshotSizeFactor: -1 } }
locks: { sessions: 3, session-timeout: 10s }
# Time is the subject of every wait with after: it decides how far the voters drift apart, or which timeout passes.
steps:
  # This election is so short that no session may end.
  - { after: 2s, as: first, kill: { role: zookeeper-leader } }
  - { when: writes-succeed, within: 60s, start: { same-as: first } }

  # A deposed leader still has clients. It must commit nothing, and step down.
  - { when: writes-succeed, within: 60s, as: deposed, isolate: { role: zookeeper-leader, from: peers } }
  - { after: 9s, heal: { same-as: deposed } }

  # The voter that would win a tie is stale, and comes back first. It must lose the election, and get the difference.
  - { when: quorum-whole, within: 60s, as: stale, kill: { zone: c } }
  - { after: 2s, kill: { zone: [a, b] } }
  - { after: 0s, start: { zone: [a, c] } }

  # Only two voters have the latest writes when all lose power. The one that has just caught up must have them on disk.
  - { when: writes-succeed, within: 60s, power-off: { zone: [a, c] } }
  - { after: 0s, power-on: { zone: c } }
  - { after: 0s, start: { zone: b } }

  # The third voter stays away until it needs a snapshot.
  - { after: 10s, power-on: { zone: a } }

  # A snapshot would repair what a difference or a truncation gets wrong, so these come last.
  - repeat: 2
    steps:
      - { when: writes-succeed, within: 60s, as: brief, kill: { role: zookeeper-leader } }
      - { when: writes-succeed, within: 60s, start: { same-as: brief } }

  # The leader dies with proposals that no follower has. Its successor has no clients, and so no newer transaction,
  # which is when ZooKeeper has a follower truncate its log. The clients come back only after that.
  - repeat: 2
    steps:
      - { when: writes-succeed, within: 60s, as: ahead, isolate: { role: zookeeper-leader, from: peers } }
      - { after: 500ms, as: quiet, isolate: { zone: [a, b, c], from: clients } }
      - { after: 0s, kill: { same-as: ahead } }
      - { after: 3s, heal: { same-as: ahead } }
      - { after: 0s, isolate: { same-as: ahead, from: clients } }
      - { after: 0s, start: { same-as: ahead, wait: nothing } }
      # The moment truncation would be over before the heal, and ZooKeeper 3.4 lacks it.
      - when: { log: Truncating log to get in sync, until: New election, of: { same-as: ahead } }
        within: 20s
        heal: { same-as: quiet }

  # All voters lose power with writes in flight. Whatever they acknowledge now is on no disk.
  - { when: writes-succeed, within: 60s, as: stall, stall-disk: { zone: [a, b, c] } }
  - { after: 500ms, as: dark, power-off: { zone: [a, b, c] } }
  - { after: 0s, release-disk: { same-as: stall } }
  - { after: 0s, power-on: { same-as: dark } }

# A leader must step down after syncLimit, which is 2.5 s. The other limits only tell a hang from a wait.
expect: { stale-leader-at-most: 4s, quorum: { elected-within: 30s }, recovered-within: 30s }
