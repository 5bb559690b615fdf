# Expect: follower frozen -> ISR shrinks to leader (min.isr 1); leader dies; follower wakes, is elected uncleanly; acked records lost. Do: min.isr 2 / no unclean election.
question: Do we lose payments if the follower hangs and then the leader crashes?
topology:
  zones:
    fra: { kafka: 1 }
    ams: { kafka: 1 }
    lon: { zookeeper: 1 }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 4000, replica.lag.time.max.ms: 4000, unclean.leader.election.enable: true } }
  topics:
    payments: { placement: [kafka-fra-1 kafka-ams-1, kafka-fra-1 kafka-ams-1], min.insync.replicas: 1 }
load:
  producers: { checkout: { topic: payments, rate: 40/s, acks: all } }
  consumers: { ledger: { topic: payments } }
steps:
  - { after: 3s, as: gc, pause: { node: kafka-ams-1 } }
  - { after: 12s, as: crash, kill: { node: kafka-fra-1 } }
  - { after: 2s, resume: { same-as: gc } }
  - { after: 10s, start: { same-as: crash } }
expect: { producer: { lost: 0 } }
