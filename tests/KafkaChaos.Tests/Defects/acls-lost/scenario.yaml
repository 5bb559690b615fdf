question: "Does this release of ZooKeeper keep its guarantees when voters fail while their logs differ? (with a planted defect)"
tags: [release, zookeeper]
tests: release
topology:
  zones: { a: { zookeeper: 1 }, b: { zookeeper: 1 }, c: { zookeeper: 1 } }
  zookeeper:
    settings: { tickTime: 500, snapCount: 100, snapshotSizeFactor: "-1" }
    version: 3.9.4
    image: { name: "kafkachaos-defective/zookeeper:3.9.4", env: { KAFKACHAOS_DEFECT: acls-lost } }
locks: { sessions: 5, session-timeout: 10s }
steps:
  - { after: 2s, as: first, kill: { role: zookeeper-leader } }
  - { when: writes-succeed, within: 60s, start: { same-as: first } }
  - { when: writes-succeed, within: 60s, as: ahead, isolate: { role: zookeeper-leader, from: peers } }
  - { after: 500ms, as: quiet, isolate: { zone: [a, b, c], from: clients } }
  - { after: 0s, as: crash, kill: { same-as: ahead } }
  - { after: 3s, heal: { same-as: ahead } }
  - { after: 0s, isolate: { same-as: ahead, from: clients } }
  - { after: 0s, start: { same-as: crash } }
  - { after: 2s, heal: { same-as: quiet } }
  - { when: writes-succeed, within: 60s, as: deposed, isolate: { role: zookeeper-leader, from: peers } }
  - { after: 9s, heal: { same-as: deposed } }
  - { when: quorum-whole, within: 60s, as: stale, kill: { zone: c } }
  - { after: 2s, kill: { zone: [a, b] } }
  - { after: 0s, start: { zone: [a, c] } }
  - { when: writes-succeed, within: 60s, power-off: { zone: [a, c] } }
  - { after: 0s, power-on: { zone: c } }
  - { after: 0s, start: { zone: b } }
  - { after: 9s, power-on: { zone: a } }
  - { when: quorum-whole, within: 60s, as: stall, stall-disk: { zone: [a, b, c] } }
  - { after: 500ms, as: dark, power-off: { zone: [a, b, c] } }
  - { after: 0s, release-disk: { same-as: stall } }
  - { after: 0s, power-on: { same-as: dark } }
expect: { stale-leader-at-most: 4s, quorum: { elected-within: 60s }, recovered-within: 60s }
