question: Do parcels flow when clients can't reach two brokers?
topology:
  zones: { k: { combined: 1 }, l: { combined: 1 }, m: { combined: 1 } }
  kafka: { version: 3.9.2, metadata: kraft }
  topics:
    parcels: { partitions: 3, replication: 3, min.insync.replicas: 2 }
load: { rate: 30/s, consumers: 1 }
steps:
  - { after: 5s, as: cut, isolate: { zone: [k, m], from: clients } }
  - { after: 30s, heal: { zone: k } }
  - { after: 12s, heal: { zone: m } }
expect: { recovers-by-itself: true }
