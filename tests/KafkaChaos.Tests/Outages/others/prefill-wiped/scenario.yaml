question: Prefill with retention, then a wipe?
topology:
  zones: { fra: { combined: 1 }, ams: { kafka: 1 }, par: { kafka: 1 } }
  kafka: { version: 4.3.1, metadata: kraft, cpu: 4, settings: { log.retention.check.interval.ms: 5000 } }
  topics:
    live: { partitions: 3, replication: 3, min.insync.replicas: 2, prefill: 150MiB, settings: { retention.bytes: 20000000, segment.bytes: 5000000 } }
    archive: { placement: [kafka-par-1], min.insync.replicas: 1, prefill: 30MiB, idle: true, settings: { retention.ms: 604800000 } }
    zipped: { partitions: 1, replication: 3, min.insync.replicas: 2, prefill: 100MiB, settings: { compression.type: lz4 } }
load: { rate: 40/s, consumers: 1 }
steps:
  - { after: 25s, wipe: { zone: par } }
