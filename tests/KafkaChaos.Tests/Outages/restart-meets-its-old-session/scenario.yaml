# Seed 14.
question: "What becomes of kraft after this: hard-restart of zone: ams2 (wait: nothing), then remove-voter of node: combined-fra1-1?"
topology:
  zones: { fra1: { combined: 1 }, ams2: { combined: 1 }, par3: { combined: 1 } }
  kafka:
    version: 4.3.1
    metadata: kraft
    settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000, replica.lag.time.max.ms: 6000, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3 }
  topics: { telemetry: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
load: { producers: { writer: { rate: 30/s } }, consumers: { readers: { topic: telemetry, group: readers, members: 2 } } }
steps:
  - { after: 3s, hard-restart: { zone: ams2, wait: nothing } }
  - { when: full-in-sync, within: 92s, make-dynamic: {  } }
  - { when: full-in-sync, within: 92s, remove-voter: { node: combined-fra1-1 } }
