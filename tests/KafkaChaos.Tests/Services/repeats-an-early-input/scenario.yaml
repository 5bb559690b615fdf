question: "Does stamper pass on every input when it is killed while it can't write?"
tags: [service]
service:
  name: stamper
  host-command: [/usr/bin/python3, stamp.py]
  input: { topic: letters }
  output: [stamped]
  exactly-once: true
  folder: /srv/stamper
steps:
  - { after: 1s, as: outage, isolate: { output-leader: stamper, from: clients } }
  - { after: 12s, kill: { service: stamper, after: commit } }
  - { after: 0s, heal: { same-as: outage } }
  - { after: 0s, start: { service: stamper } }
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
    letters: { partitions: 3, replication: 3, min.insync.replicas: 2 }
    stamped: { partitions: 3, replication: 3, min.insync.replicas: 2 }
