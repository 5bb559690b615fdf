# Expect: voter 1 crashes and loses its metadata log; voter 2 gets no packets; quorum lost and writes stop until voter 1 is back or the heal.
question: Does the quorum survive a one-way network fault while another voter has lost its metadata log?
topology:
  zones:
    eu1: { combined: 1 }
    eu2: { combined: 1 }
    eu3: { combined: 1 }
  kafka: { version: 4.3.1, metadata: kraft, settings: { broker.session.timeout.ms: 4000, broker.heartbeat.interval.ms: 1000, replica.lag.time.max.ms: 5000 } }
  topics:
    invoices: { partitions: 3, replication: 3, min.insync.replicas: 2 }
load:
  producers: { erp: { rate: 30/s } }
  consumers: { mailer: { } }
steps:
  - { after: 3s, as: crash, kill: { node: combined-eu1-1 } }
  - { after: 0s, damage: { same-as: crash, file: metadata-log, how: missing, which: all, outcome: either } }
  - { after: 6s, as: cut, isolate: { node: combined-eu2-1, direction: in } }
  - { after: 12s, start: { same-as: crash } }
  - { after: 8s, heal: { same-as: cut } }
expect: { quorum: survives, recovers-by-itself: true }
