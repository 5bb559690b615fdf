# yaml-language-server: $schema=../schema/scenario.schema.json
# ZOOKEEPER-2354: a follower that catches up saves the writes of a new epoch before it saves that epoch. After a crash
# in between, it never starts again. Slow links and a stalled disk make that time long enough to hit.
question: Does a ZooKeeper server start again after a crash while it catches up?
tags: [known-bug, zookeeper]
tests: release
topology:
  zones: { a: { zookeeper: 1 }, b: { zookeeper: 1 }, c: { zookeeper: 1 } }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
steps:
  - { when: writes-succeed, within: 60s, as: old, kill: { role: zookeeper-leader } }
  - { when: writes-succeed, within: 60s, as: far, slow: { role: zookeeper-leader, toward: { same-as: old }, delay: 400ms } }
  - { after: 0s, slow: { same-as: old, toward: { same-as: far }, delay: 400ms } }
  - { after: 0s, start: { same-as: old, wait: nothing } }
  - { when: { log: "following - synchronization", of: { same-as: old } }, within: 30s, stall-disk: { same-as: old } }
  - { after: 2s, kill: { same-as: old } }
  - { after: 0s, release-disk: { same-as: old } }
  - { after: 0s, heal: { same-as: old } }
  - { after: 0s, heal: { same-as: far } }
  - { after: 0s, start: { same-as: old, wait: nothing } }
expect: { recovered-within: 10s }
