question: "Does shipping pass on every input when a zone loses power?"
tags: [service]
service: { name: shipping, compose: [/kafkachaos/tests/KafkaChaos.ClusterTests/Services/compose.yml], input: { topic: parcels }, output: [shipped] }
steps:
  - { after: 1s, as: outage, power-off: { zone-of: { output-leader: shipping } } }
  - { when: writes-as-predicted, within: 73s, power-on: { same-as: outage } }
topology:
  zones:
    a: { zookeeper: 1, kafka: 1 }
    b: { zookeeper: 1, kafka: 1 }
    c: { zookeeper: 1, kafka: 1 }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka:
    version: 3.9.2
    metadata: zookeeper
    settings: { zookeeper.session.timeout.ms: 6000, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3, auto.create.topics.enable: true, default.replication.factor: 3 }
  topics:
    parcels: { partitions: 3, replication: 3, min.insync.replicas: 3 }
    shipped: { partitions: 3, replication: 3, min.insync.replicas: 3 }
