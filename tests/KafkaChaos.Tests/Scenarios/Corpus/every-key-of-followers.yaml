# yaml-language-server: $schema=../../../../scenarios/schema/scenario.schema.json
question: Are followers, a shrunk ISR and a missing supervisor read?
supervisor: none
tests: release
topology:
  zones: { a: { controllers: 1, kafka: 1 }, b: { kafka: 1 }, c: { kafka: 1 } }
  kafka: { version: 3.9.2, metadata: kraft }
  topics:
    orders: { partitions: 1, replication: 3, min.insync.replicas: 1 }
load: { rate: 10/s }
steps:
  - { after: 5s, as: alone, isolate: { leader-of: orders/0, from: { followers-of: orders/0 } } }
  - { when: { isr-shrunk: orders/0, to: 1 }, within: 60s, heal: { same-as: alone } }
  - { after: 5s, start: { role: controllers } }
