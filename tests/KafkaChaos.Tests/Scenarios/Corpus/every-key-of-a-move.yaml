# yaml-language-server: $schema=../../../../scenarios/schema/scenario.schema.json
question: Are the keys of a move read?
topology:
  zones:
    a: { zookeeper: 1, kafka: 1 }
    b: { zookeeper: 1, kafka: 1 }
    c: { zookeeper: 1, kafka: 1 }
    d: { zookeeper: 2, kafka: 1 }
  spare: [d]
  zookeeper: { version: 3.9.4 }
  kafka: { version: 3.9.2, metadata: zookeeper }
  topics: { orders: { partitions: 3, replication: 2, min.insync.replicas: 2 } }
load: { rate: 60/s }
steps:
  - { after: 5s, make-dynamic: {} }
  - { after: 5s, announce-voters: {} }
  - { after: 5s, add-broker: { zone: d } }
  - after: 5s
    reassign:
      zone: [a, b, d]
      throttle: 10MB/s
      wait: done
      topics: { orders: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
  - { after: 5s, remove-broker: { zone: c } }
  - { after: 5s, add-voter: { zone: d, in-place-of: { zone: c }, rolling: node } }
  - { after: 5s, remove-voter: { node: zookeeper-d-2 } }
  - { after: 5s, kill: { zone: [a, b] } }
  - { after: 5s, rebuild-quorum: { zone: d, unclean: true, min.insync.replicas: 1 } }
expect:
  split-brain: false
