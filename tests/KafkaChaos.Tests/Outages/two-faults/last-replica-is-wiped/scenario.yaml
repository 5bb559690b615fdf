# Expect: follower killed; ISR={leader}, min.isr 1; leader's disk is replaced (wipe); it returns empty as last ISR member and leads; all records lost, follower truncates. Do: RF3/min.isr 2, start the follower first.
question: What happens if we replace a broker's disk while its partner is down?
topology:
  zones:
    rack1: { kafka: 1 }
    rack2: { kafka: 1 }
    rack3: { controllers: 1 }
  kafka: { version: 3.9.2, metadata: kraft, settings: { broker.session.timeout.ms: 4000, broker.heartbeat.interval.ms: 1000, replica.lag.time.max.ms: 5000 } }
  topics:
    sensor.readings: { partitions: 4, replication: 2, min.insync.replicas: 1 }
load:
  producers: { gateway: { rate: 40/s } }
  consumers: { tsdb-sink: { } }
steps:
  - { after: 4s, as: crash, kill: { node: kafka-rack2-1 } }
  - { after: 8s, wipe: { node: kafka-rack1-1 } }
  - { after: 4s, start: { same-as: crash } }
expect: { producer: { lost: 0 } }
