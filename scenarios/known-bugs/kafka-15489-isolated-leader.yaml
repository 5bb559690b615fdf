# yaml-language-server: $schema=../schema/scenario.schema.json
# KAFKA-15489: a KRaft leader that can't reach the other controllers never steps down, and goes on answering as the leader.
# A release with the fix resigns after 1.5 times controller.quorum.fetch.timeout.ms, which is 3 s.
question: Does a KRaft leader step down when it can no longer reach the other controllers?
tags: [known-bug, quorum, network, kraft]
topology:
  zones:
    a: { controllers: 1 }
    b: { controllers: 1 }
    c: { controllers: 1, kafka: 1 }
  kafka: { version: 3.6.0, metadata: kraft }
  topics: { orders: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
load: { rate: 10/s, acks: all }
steps:
  - { after: 3s, as: cut, isolate: { role: controller, from: peers } }
  # The time shows for how long the old leader claims its role.
  - { after: 20s, heal: { same-as: cut } }
expect: { stale-leader-at-most: 5s }
