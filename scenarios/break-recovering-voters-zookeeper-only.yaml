# yaml-language-server: $schema=schema/scenario.schema.json
question: Does this release of ZooKeeper keep its guarantees when voters fail while they recover?
tags: [release, zookeeper]
tests: release
topology:
  zones:
    a: { zookeeper: 1 }
    b: { zookeeper: 1 }
    c: { zookeeper: 1 }
  # A wrong log shows only when it is replayed, so snapshots are as rare as by default. Each start purges.
  zookeeper: { version: 3.9.4, settings: { tickTime: 500, autopurge.purgeInterval: 1 } }
locks: { sessions: 3, session-timeout: 10s }
# Time is the subject of every wait with after: it decides how far the voters drift apart, or which timeout passes.
steps:
  # A second voter is lost during an election, and the next leader with the power of all, right after its first write.
  - repeat: 2
    steps:
      - { when: quorum-whole, within: 60s, as: deposed, isolate: { role: zookeeper-leader, from: peers } }
      - { when: election, within: 10s, as: second, kill: { random: node } }
      - { after: 500ms, heal: { same-as: deposed, wait: nothing } }
      - { when: first-commit, within: 20s, as: dark, power-off: { role: voters } }
      - { after: 0s, power-on: { same-as: dark } }

  # A leader returns with writes that nobody else has. Its successor has no clients, and so no newer write, which is
  # when ZooKeeper has a follower truncate its log. It is cut off while it does, and then tries again.
  - repeat: 2
    steps:
      - { when: writes-succeed, within: 60s, as: ahead, isolate: { role: zookeeper-leader, from: peers } }
      - { after: 500ms, as: all, isolate: { zone: [a, b, c], from: clients } }
      - { after: 0s, slow: { same-as: all, toward: { same-as: ahead }, delay: 300ms } }
      - { after: 3s, heal: { same-as: ahead, wait: nothing } }
      - { when: { moment: truncation, of: { same-as: ahead } }, within: 20s, isolate: { same-as: ahead, from: peers } }
      - { after: 3s, heal: { same-as: all } }
      - { when: writes-succeed, within: 60s, hard-restart: { same-as: ahead } }

  # The same after the successor has written, so that the former leader gets a snapshot instead.
  - repeat: 2
    steps:
      - { when: writes-succeed, within: 60s, as: ahead, isolate: { role: zookeeper-leader, from: peers } }
      - { when: writes-succeed, within: 60s, as: far, slow: { role: zookeeper-leader, toward: { same-as: ahead }, delay: 300ms } }
      - { after: 0s, heal: { same-as: ahead, wait: nothing } }
      - { when: { moment: catch-up, of: { same-as: ahead } }, within: 20s, isolate: { same-as: ahead, from: peers } }
      - { after: 0s, heal: { same-as: far } }
      - { after: 3s, heal: { same-as: ahead } }
      - { when: writes-succeed, within: 60s, hard-restart: { same-as: ahead } }

  # A follower is cut off in the middle of a difference, which a narrow link makes long.
  - repeat: 3
    parts: [stale, second, third]
    steps:
      - { when: writes-succeed, within: 60s, isolate: { part: stale, from: peers } }
      - { after: 5s, slow: { part: [second, third], toward: { part: stale }, rate: 64kbit/s } }
      - { after: 0s, heal: { part: stale, wait: nothing } }
      - { when: { moment: catch-up, of: { part: stale } }, within: 20s, isolate: { part: stale, from: peers } }
      - { after: 0s, heal: { part: [second, third] } }
      - { after: 3s, heal: { part: stale } }
      - { when: writes-succeed, within: 60s, hard-restart: { part: stale } }

  # All disks hang through an election. Then every voter replays its log.
  - repeat: 3
    steps:
      - { when: writes-succeed, within: 60s, as: stall, stall-disk: { role: voters, blocks: writes } }
      - { after: 500ms, as: crash, kill: { role: zookeeper-leader } }
      - { after: 1s, release-disk: { same-as: stall } }
      - { when: writes-succeed, within: 60s, start: { same-as: crash } }
      - { when: writes-succeed, within: 60s, hard-restart: { role: voters } }

  # A leader that can't write its log must make way.
  - { when: writes-succeed, within: 60s, as: full, fill-disk: { role: zookeeper-leader } }
  - { when: writes-succeed, within: 40s, empty: { same-as: full } }

# The steps stop the quorum on purpose, so these limits only tell a hang from a wait.
expect: { quorum: { elected-within: 40s }, recovered-within: 30s }
