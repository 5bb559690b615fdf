question: Are repeated outages of a slow load counted?
topology:
  zones: { a: { zookeeper: 1 }, b: { kafka: 1 }, c: { kafka: 1 } }
  zookeeper: { version: 3.9.4 }
  kafka:
    version: 3.9.2
    metadata: zookeeper
    settings: { zookeeper.session.timeout.ms: 4000 }
  topics:
    orders: { placement: [kafka-b-1 kafka-c-1], min.insync.replicas: 2 }
    audit: { placement: [kafka-b-1], min.insync.replicas: 1 }
load:
  producers:
    shop: { topic: orders, rate: 0.25/s }
    log: { topic: audit, rate: 1/s }
  consumers:
    tail: { topic: orders }
steps:
  - { after: 5s, as: one, pause: { node: kafka-c-1 } }
  - { after: 13s, resume: { same-as: one } }
  - { after: 9s, as: two, isolate: { node: kafka-b-1, from: clients } }
  - { after: 18s, heal: { same-as: two } }
  - { after: 9s, as: three, pause: { node: kafka-c-1 } }
  - { after: 10s, resume: { same-as: three } }
