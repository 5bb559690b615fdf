question: The load grows, and the heap doesn't. Does a broker still get back in sync after a restart?
topology:
  zones: { a: { zookeeper: 1, kafka: 1 }, b: { kafka: 1 }, c: { nodes: { kafka-c-1: { is: kafka, heap: 64MiB } } } }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka:
    version: 3.9.2
    metadata: zookeeper
    settings: { zookeeper.session.timeout.ms: 6000, replica.fetch.max.bytes: 52428800, replica.fetch.response.max.bytes: 104857600 }
  topics: { stream: { min.insync.replicas: 2, placement: [[kafka-a-1, kafka-b-1, kafka-c-1]] } }
load: { rate: 2/s, record: 500KB }
steps:
  - { after: 2s, restart: { zone: c } }
  - { after: 1s, set-rate: { rate: 40/s } }
  - { after: 2s, restart: { zone: c, wait: nothing } }
  - { after: 4s, restart: { zone: c, wait: nothing, grace: 10s } }
  - { after: 4s, set-rate: { rate: 2/s, hold: 0s } }
expect: { recovered-within: 15s }
