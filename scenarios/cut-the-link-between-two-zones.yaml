# yaml-language-server: $schema=schema/scenario.schema.json
# Every node lives and keeps its session, so nothing fails over. The leaders in the zone that misses the controller
# can't have their followers dropped, and take no writes until the link is back.
question: What stops when zones a and b can't reach each other, but both reach zone c?
tags: [network, outage]
topology:
  zones:
    a: &node-of-each { zookeeper: 1, kafka: 1 }
    b: *node-of-each
    c: *node-of-each
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka:
    version: 3.9.2
    metadata: zookeeper
    settings: { zookeeper.session.timeout.ms: 8000, replica.lag.time.max.ms: 4000 }
  topics:
    orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }
load: { rate: 30/s }
steps:
  # Afterward, the controller is at one end of the link.
  - { after: 1s, restart: { node: kafka-c-1 } }
  - { when: full-in-sync, within: 60s, as: cut, isolate: { zone: a, from: { zone: b } } }
  # Whether writing stops depends on who leads, so no condition could end this. It outlasts the sessions.
  - { after: 20s, heal: { same-as: cut } }
expect: { may-stop: { topics: [orders] } }
