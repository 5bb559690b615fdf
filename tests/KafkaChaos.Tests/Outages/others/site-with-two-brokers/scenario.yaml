question: Do meters survive the cellar going dark?
topology:
  sites: { cellar: [p, q], roof: [r], shed: [s] }
  zones:
    p: { kafka: 1 }
    q: { combined: 1 }
    r: { combined: 1 }
    s: { controllers: 1 }
  kafka: { version: 3.9.2, metadata: kraft }
  topics:
    meters: { placement: [kafka-p-1 combined-q-1, combined-r-1 kafka-p-1], min.insync.replicas: 1 }
    tariffs: { partitions: 2, replication: 3, min.insync.replicas: 2 }
load:
  producers:
    gauge: { topic: meters, rate: 20/s, acks: all }
    desk: { topic: tariffs, rate: 20/s, acks: all }
  consumers:
    tally: { topic: meters, group: tally }
steps:
  - { after: 8s, as: dark, power-off: { site: cellar } }
  - { after: 35s, power-on: { same-as: dark } }
expect:
  recovers-by-itself: true
  producer: { lost: 0 }
