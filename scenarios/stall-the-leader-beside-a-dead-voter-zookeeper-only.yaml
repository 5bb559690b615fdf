# yaml-language-server: $schema=schema/scenario.schema.json
# A negative control: two of three voters run, and the leader answers ruok. But only one can write, which is no quorum.
question: Does the ensemble stop when one voter is dead and the leader's disk hangs, although it looks healthy?
tags: [disk, quorum, zookeeper, negative-control]
topology:
  zones: { a: { zookeeper: 1 }, b: { zookeeper: 1 }, c: { zookeeper: 1 } }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
steps:
  # Whoever leads at first is the dead voter, so that the next leader is surely another one.
  - { after: 3s, as: crash, kill: { role: zookeeper-leader } }
  - { after: 8s, as: stall, stall-disk: { role: zookeeper-leader } }
  # The time shows that no election comes.
  - { after: 15s, release-disk: { same-as: stall } }
  - { after: 3s, start: { same-as: crash } }
expect: { quorum: lost }
