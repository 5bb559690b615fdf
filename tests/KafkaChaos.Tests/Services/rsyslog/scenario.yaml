question: "Does rsyslog pass on every input when it is killed while it can't write?"
tags: [service]
service: { name: rsyslog, compose: [/kafkachaos/tests/KafkaChaos.ClusterTests/Services/compose.yml], input: { topic: parcels }, output: [shipped], pause-at-most: 25s }
steps:
  - { after: 3s, as: outage, isolate: { not-group-coordinator: rsyslog, from: clients } }
  - { after: 12s, kill: { service: rsyslog } }
  - { after: 0s, heal: { same-as: outage } }
  - { after: 0s, start: { service: rsyslog } }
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
    parcels: { partitions: 4, replication: 3, min.insync.replicas: 2 }
    shipped: { partitions: 3, replication: 3, min.insync.replicas: 2 }
