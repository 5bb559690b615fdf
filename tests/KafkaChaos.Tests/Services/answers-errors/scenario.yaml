question: "Does web pass on every input when it is killed while it can't write?"
tags: [service]
service:
  name: web
  compose: [/srv/shop/docker-compose.yml]
  env: { MODE: sick }
  input: { url: "http://localhost:8080/orders", headers: { Authorization: "${SERVICE_AUTHORIZATION}" } }
  output: [invoices]
  pause-at-most: 25s
steps:
  - { after: 3s, as: outage, isolate: { leader-of: invoices/0, from: clients } }
  - { after: 12s, kill: { service: web } }
  - { after: 0s, heal: { same-as: outage } }
  - { after: 0s, start: { service: web } }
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
  topics: { invoices: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
