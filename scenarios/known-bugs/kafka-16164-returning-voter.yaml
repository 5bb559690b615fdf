# yaml-language-server: $schema=../schema/scenario.schema.json
# KAFKA-16164: a KRaft controller that is isolated stands for election again and again, and raises its epoch each time.
# When it returns, that epoch deposes a healthy leader. With pre-vote (KIP-996), it asks first, and its epoch stays.
question: Does a KRaft controller that returns from a network partition leave the new leader in office?
tags: [known-bug, quorum, network, kraft]
topology:
  zones:
    a: { controllers: 1 }
    b: { controllers: 1 }
    c: { controllers: 1, kafka: 1 }
  kafka: { version: 3.9.2, metadata: kraft }
  topics: { orders: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
load: { rate: 10/s, acks: all }
steps:
  - { after: 3s, as: cut, isolate: { role: controller, from: peers } }
  # The isolated voter needs time to raise its epoch.
  - { after: 20s, heal: { same-as: cut } }
# One election replaces the leader that is isolated. A second one is needless.
expect: { elections-at-most: 1 }
