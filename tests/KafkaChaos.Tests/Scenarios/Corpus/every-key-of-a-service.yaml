# yaml-language-server: $schema=../../../../scenarios/schema/scenario.schema.json
question: Is every key of a service that reads a topic read?
service:
  name: billing
  compose: /srv/billing/compose.yml
  with: mailer
  without: search
  brokers: queue:19092
  zone: [a, b]
  instances: 2
  group: billers
  input: { topic: orders, key: "{id}", value: "order {uuid}", rate: 5/s }
  output: invoices
  output-command: cat /invoices
  output-container: db
  exactly-once: true
  may-exit: true
  never-commits: true
  pause-at-most: 30s
  allow: [host-folders]
steps:
  - { after: 1s, hard-restart: { not-group-coordinator: billing } }
  - { after: 1s, isolate: { output-leader: billing, from: clients } }
  - { after: 1s, isolate: { service: billing, from: database, connections: reset } }
  - { after: 1s, kill: { service: billing, after: commit } }
  - { after: 1s, heal: { service: billing } }
  - { after: 1s, start: { service: billing, wait: outputs } }
  - { after: 1s, pause: { service: billing, instance: 2 } }
topology:
  zones: { a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 } }
  kafka: { version: 4.3.1, metadata: kraft }
  topics:
    orders: { partitions: 3, replication: 3, min.insync.replicas: 2 }
    invoices: { partitions: 3, replication: 3, min.insync.replicas: 2 }
