question: "Do the servers agree after an election during which their disks hung, and a restart? (ZooKeeper 3.4.14 instead of 3.8.6)"
tags: [release, zookeeper]
tests: release
topology:
  zones: { a: { zookeeper: 1 }, b: { zookeeper: 1 }, c: { zookeeper: 1 } }
  zookeeper: { version: 3.4.14, settings: { tickTime: 500 } }
locks: { sessions: 3, session-timeout: 10s }
steps:
  - { after: 2s, as: stall, stall-disk: { zone: [a, b, c], blocks: writes } }
  - { after: 1s, as: crash, kill: { role: zookeeper-leader } }
  - { after: 1s, release-disk: { same-as: stall } }
  - { when: writes-succeed, within: 30s, start: { same-as: crash } }
  - { when: quorum-whole, within: 30s, as: again, kill: { role: zookeeper-leader } }
  - { when: writes-succeed, within: 30s, start: { same-as: again } }
expect: { recovered-within: 30s }
