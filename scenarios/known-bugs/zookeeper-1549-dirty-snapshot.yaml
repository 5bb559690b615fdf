# yaml-language-server: $schema=../schema/scenario.schema.json
# ZOOKEEPER-1549: a server that wins an election saves a snapshot, which includes its uncommitted writes. If it dies
# before its followers have them, the next leader tells it to truncate its log. It then loads that snapshot again, and
# serves znodes that no other server has.
question: Does a ZooKeeper server drop uncommitted writes that are already in its snapshot?
tags: [known-bug, zookeeper]
tests: release
topology:
  zones: { a: { zookeeper: 1 }, b: { zookeeper: 1 }, c: { zookeeper: 1 } }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
steps:
  - { when: writes-succeed, within: 60s, as: ahead, isolate: { role: zookeeper-leader, from: peers } }
  - { after: 1s, as: all, kill: { role: voters } }
  - { after: 0s, heal: { same-as: ahead } }
  - { after: 0s, isolate: { same-as: all, from: clients } }
  - { after: 0s, slow: { same-as: ahead, delay: 40ms } }
  - { after: 0s, start: { same-as: all, wait: nothing } }
  - { when: { log: Snapshotting, of: { same-as: ahead } }, within: 30s, kill: { same-as: ahead } }
  - { when: { log: "Have quorum of supporters" }, within: 30s, start: { same-as: ahead, wait: nothing } }
  - when: { log: Truncating log to get in sync, until: New election, of: { same-as: ahead } }
    within: 30s
    heal: { same-as: all }
  # A restart doesn't help.
  - { when: writes-succeed, within: 60s, hard-restart: { same-as: ahead } }
