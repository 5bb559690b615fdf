question: "Does shipping pass on every input when its group's coordinator dies?"
tags: [service]
service:
  name: shipping
  compose: [/srv/Services/compose.yml, /srv/Services/endless-job.yml, /srv/Services/neighbor.yml]
  env: { COMMIT_SECONDS: 5 }
  input: { topic: parcels }
  output: [shipped]
  with: [audit]
  pause-at-most: 25s
steps:
  - { after: 1s, as: outage, kill: { group-coordinator: shipping } }
  - { after: 15s, start: { same-as: outage } }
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
    parcels: { partitions: 3, replication: 3, min.insync.replicas: 2 }
    shipped: { partitions: 3, replication: 3, min.insync.replicas: 2 }
not-checked: ["Topics with few replicas: if a job or the set-up creates any, the run adds more."]
