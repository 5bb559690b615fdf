question: Clients can't reach a broker that leads none of their partitions. Do all groups go on?
topology:
  zones: { north: { combined: 1 }, south: { kafka: 1 } }
  kafka:
    version: 3.9.2
    metadata: kraft
    settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000, offsets.topic.num.partitions: 2 }
  topics: { jobs: { min.insync.replicas: 1, placement: [combined-north-1 kafka-south-1] } }
load:
  producers: { scheduler: { rate: 10/s } }
  consumers: { first: { group: g1 }, second: { group: g2 } }
steps:
  - { after: 2s, as: firewall, isolate: { zone: south, from: clients } }
  - { after: 28s, heal: { same-as: firewall } }
