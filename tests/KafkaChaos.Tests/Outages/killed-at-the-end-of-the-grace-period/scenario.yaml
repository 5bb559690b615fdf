question: A broker is killed at the end of its grace period. How long does it recover its logs, and who waits for that?
topology:
  zones: { a: { controllers: 1 }, b: { kafka: 1 }, c: { nodes: { kafka-c-1: { is: kafka, cpu: 0.4 } } } }
  kafka: { version: 4.3.1, metadata: kraft }
  topics: { orders: { min.insync.replicas: 2, placement: [[kafka-b-1, kafka-c-1], [kafka-c-1, kafka-b-1]], prefill: 1900MiB } }
load: { rate: 20/s }
steps:
  # A broker may shut down only when the controller agrees, and that answer comes too late.
  - { after: 2s, as: slow, slow: { zone: c, toward: { zone: a }, delay: 1500ms } }
  - { after: 1s, as: down, stop: { zone: c, grace: 1s } }
  - { after: 0s, heal: { same-as: slow } }
  - { after: 0s, start: { same-as: down } }
