question: What happens?
topology:
  zones: { hall1: { combined: 1 }, hall2: { combined: 1 }, hall3: { combined: 1 } }
  kafka: { version: 4.3.1, metadata: kraft, settings: { broker.session.timeout.ms: 4000, broker.heartbeat.interval.ms: 1000, replica.lag.time.max.ms: 5000 } }
  topics: { bookings: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
load:
  producers: { site: { rate: 30/s } }
  consumers: { crm: { group: crm } }
steps:
  - { after: 2s, as: patch, stop: { node: combined-hall1-1 } }
  - { after: 3s, as: san, stall-disk: { node: combined-hall2-1, blocks: writes } }
  - { after: 18s, release-disk: { same-as: san } }
  - { after: 2s, start: { same-as: patch } }
expect: { producer: { unavailable-at-most: 10s } }
