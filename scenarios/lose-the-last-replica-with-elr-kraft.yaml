# yaml-language-server: $schema=schema/scenario.schema.json
question: Do eligible leader replicas keep every record when the last in-sync replica loses power?
tags: [power, kraft, outage]
topology:
  zones: { a: { kafka: 1 }, b: { kafka: 1 }, c: { kafka: 1 }, d: { controllers: 1 } }
  kafka:
    version: 4.3.1
    metadata: kraft
    eligible-leader-replicas: true
    settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000 }
  topics:
    orders: { min.insync.replicas: 2, placement: [[kafka-a-1, kafka-b-1, kafka-c-1]] }
load: { rate: 60/s }
steps:
  - { after: 3s, stop: { zone: c } }
  # Nothing is acknowledged from here on, so the broker in b has every record.
  - { after: 2s, stop: { zone: b } }
  - { after: 1s, power-off: { zone: a } }
  # The last leader stays away until its session has ended, and then returns before the others.
  - { after: 7s, power-on: { zone: a } }
  - { after: 2s, start: { zone: [b, c] } }
expect: { may-stop: { topics: [orders] } }
