question: Does writing go on if a broker crashes while its replicas are copied to another one, under a throttle?
topology:
  zones: { a: { controllers: 1, kafka: 1 }, b: { kafka: 1 }, c: { kafka: 1 } }
  kafka:
    version: 3.9.2
    metadata: kraft
    settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000, offsets.topic.num.partitions: 3 }
  topics: { orders: { min.insync.replicas: 2, placement: [kafka-a-1 kafka-b-1, kafka-b-1 kafka-a-1], prefill: 32MiB } }
load:
  producers: { shop: { topic: orders, rate: 30/s, acks: all } }
  consumers: { billing: { topic: orders, group: billing } }
steps:
  - { after: 5s, reassign: { zone: [a, c], throttle: 1MB/s, wait: nothing } }
  - { after: 2s, as: crash, kill: { node: kafka-b-1 } }
  - { after: 20s, start: { same-as: crash } }
  - { after: 0s, reassign: { zone: [a, c] } }
expect: { producer: { lost: 0, unavailable-at-most: 12s } }
