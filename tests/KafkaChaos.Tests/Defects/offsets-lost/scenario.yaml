question: "Does this release of Kafka keep its guarantees when brokers fail while their logs differ? (with a planted defect)"
tags: [release]
tests: release
topology:
  zones:
    a: { kafka: 1 }
    b: { kafka: 1 }
    c: { kafka: 1 }
    d: { zookeeper: 1 }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka:
    metadata: zookeeper
    settings: { zookeeper.session.timeout.ms: 4000, replica.lag.time.max.ms: 5000, replica.fetch.max.bytes: 512, replica.high.watermark.checkpoint.interval.ms: 3600000, min.insync.replicas: 2, offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1 }
    version: 3.9.2
    image: { name: "kafkachaos-defective/kafka:3.9.2", env: { KAFKACHAOS_DEFECT: offsets-lost } }
  topics:
    orders: { placement: ["kafka-a-1 kafka-b-1 kafka-c-1", "kafka-a-1 kafka-c-1 kafka-b-1"], min.insync.replicas: 2 }
    payments: { placement: ["kafka-a-1 kafka-b-1 kafka-c-1"], min.insync.replicas: 2, settings: { segment.ms: 10000 } }
load:
  producers:
    shop-1: { topic: orders, rate: 20/s, settings: { max.in.flight: 1, request.timeout.ms: 3000, socket.timeout.ms: 4000, topic.metadata.propagation.max.ms: 1000 } }
    shop-2: { topic: orders, rate: 20/s, settings: { max.in.flight: 1, request.timeout.ms: 3000, socket.timeout.ms: 4000, topic.metadata.propagation.max.ms: 1000 } }
    shop-3: { topic: orders, rate: 20/s, settings: { max.in.flight: 1, request.timeout.ms: 3000, socket.timeout.ms: 4000, topic.metadata.propagation.max.ms: 1000 } }
    bank:
      topic: payments
      rate: 10/s
      transactions: 3
      abort-every: 3
      settings: { max.in.flight: 1, request.timeout.ms: 3000, socket.timeout.ms: 4000, topic.metadata.propagation.max.ms: 1000 }
  consumers: { audit: { topic: [orders, payments], settings: { socket.timeout.ms: 4000, topic.metadata.propagation.max.ms: 1000 } } }
steps:
  - { after: 1s, as: behind, isolate: { zone: b, from: { zone: a } } }
  - { after: 500ms, as: dark, power-off: { zone: a } }
  - { when: writes-succeed, within: 60s, heal: { same-as: behind } }
  - { after: 0s, power-on: { same-as: dark } }
  - { when: full-in-sync, within: 60s, elect-leaders: {} }
  - { when: writes-succeed, within: 60s, as: ahead, isolate: { zone: a, from: { zone: [b, c] } } }
  - { after: 1s, as: crash, kill: { zone: a } }
  - { when: writes-succeed, within: 60s, heal: { same-as: ahead } }
  - { after: 1s, as: slowly, slow: { zone: a, toward: { zone: [b, c] }, delay: 200ms } }
  - { after: 0s, start: { same-as: crash } }
  - { after: 2s, as: deposed, isolate: { zone: b, from: { zone: [a, c, d] } } }
  - { after: 7s, kill: { zone: [a, b] } }
  - { after: 0s, heal: { zone: [a, b] } }
  - { after: 6s, kill: { zone: c } }
  - { after: 0s, start: { zone: a } }
  - { after: 3s, start: { zone: [b, c] } }
expect:
  replicas: agree
  leaders: { elected-within: 60s }
  producer: { unavailable-at-most: 90s }
  consumer: { delivered-within: 90s }
  recovered-within: 60s
