# yaml-language-server: $schema=schema/scenario.schema.json
# Zones a and b share one site with two of three controllers; every partition has a replica in c, which goes on alone.
question: What stops, and is anything lost, when the site with the majority of the KRaft controllers loses power?
tags: [site, power, quorum, kraft, outage]

topology:
  sites: { east: [a, b], west: [c] }
  zones:
    a: { controllers: 1, kafka: 1 }
    b: { controllers: 1, kafka: 1 }
    c: { controllers: 1, kafka: 1 }
  kafka:
    version: 3.9.2
    metadata: kraft
    settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000, offsets.topic.num.partitions: 3 }
  topics:
    orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }

load: { rate: 30/s, acks: all, idempotence: true, record: 100B }

steps:
  - { after: 5s, as: outage, power-off: { site: east } }
  - { when: writes-as-predicted, within: 60s, power-on: { same-as: outage } }
expect: { may-stop: { quorum: true, topics: [orders] } }
