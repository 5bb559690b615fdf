question: Is lost prefilled data noticed?
topology:
  zones: { fra: { zookeeper: 1, kafka: 1 }, ams: { kafka: 1 }, par: { kafka: 1 } }
  zookeeper: { version: 3.9.4 }
  kafka: { version: 3.9.2, metadata: zookeeper }
  topics:
    live: { partitions: 3, replication: 3, min.insync.replicas: 2 }
    archive: { placement: [kafka-par-1], min.insync.replicas: 1, prefill: 100MiB, idle: true, settings: { segment.bytes: 10000000 } }
load: { rate: 30/s, consumers: 1 }
steps:
  - { after: 5s, as: x, stop: { node: kafka-par-1 } }
  - { after: 0s, damage: { same-as: x, partition: archive/0, which: middle, how: missing } }
  - { after: 2s, start: { same-as: x } }
