question: "Does shipping pass on every input when its group's coordinator dies?"
tags: [service]
service: { name: shipping, compose: [/srv/app/compose.yml], input: { topic: parcels }, output: [shipped] }
steps:
  - { after: 1s, as: outage, kill: { group-coordinator: shipping } }
  - { when: writes-as-predicted, within: 73s, start: { same-as: outage } }
topology:
  zones:
    a: { zookeeper: 1, kafka: 1 }
    b: { zookeeper: 1, kafka: 1 }
    c: { zookeeper: 1, kafka: 1 }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka:
    version: 3.9.2
    metadata: zookeeper
    settings: { zookeeper.session.timeout.ms: 6000, offsets.topic.num.partitions: 3, offsets.topic.replication.factor: 1, auto.create.topics.enable: true, default.replication.factor: 3 }
  topics:
    parcels: { partitions: 3, replication: 3, min.insync.replicas: 2 }
    shipped: { partitions: 3, replication: 3, min.insync.replicas: 2 }
