# yaml-language-server: $schema=schema/scenario.schema.json
# A negative control: the broker keeps its ZooKeeper session, so nobody takes over, and its partitions wait for the disk.
# To ask whether a cluster survives this, replace expect by { recovers-by-itself: true }.
question: Does writing stop while a leader's disk hangs, and does it go on without loss afterward?
tags: [disk, zookeeper, negative-control]
topology: three-zones
load: { rate: 60/s }
steps:
  - { after: 5s, as: stall, stall-disk: { leader-of: orders/0 } }
  # The time shows that nobody replaces the leader, although several sessions pass.
  - { after: 25s, release-disk: { same-as: stall } }
expect: { producer: { unavailable-at-least: 20s } }
