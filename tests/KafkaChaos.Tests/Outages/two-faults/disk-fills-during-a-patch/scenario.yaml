# Expect: one broker down for patching (harmless); second's disk fills, it exits; ISR 1 < min.isr 2: all 60 partitions refuse acks=all writes until undo.
question: Can we patch one broker while another one runs out of disk?
topology:
  zones:
    use1: { kafka: 1 }
    use2: { kafka: 1 }
    use3: { kafka: 1 }
    mgmt: { controllers: 1 }
  kafka: { version: 4.3.1, metadata: kraft, settings: { broker.session.timeout.ms: 4000, broker.heartbeat.interval.ms: 1000, replica.lag.time.max.ms: 5000 } }
  topics:
    clicks: { partitions: 48, replication: 3, min.insync.replicas: 2 }
    audit: { partitions: 12, replication: 3, min.insync.replicas: 2 }
load:
  producers:
    web: { topic: clicks, rate: 100/s, acks: all }
    mobile: { topic: clicks, rate: 50/s, acks: leader }
    auditor: { topic: audit, rate: 30/s, acks: all }
  consumers:
    analytics: { topic: clicks, group: analytics, members: 2 }
    archive: { topic: audit }
steps:
  - { after: 3s, as: patch, stop: { node: kafka-use1-1 } }
  - { after: 4s, as: full, fill-disk: { node: kafka-use2-1 } }
  - { after: 16s, start: { same-as: patch } }
  - { after: 3s, empty: { same-as: full } }
expect:
  producer: { lost: 0, unavailable-at-most: 10s }
  consumer: { delivered-within: 10s }
