question: Lagging follower while an unrelated broker with a cpu limit restarts?
topology:
  zones: { fra: { zookeeper: 1, kafka: 1 }, ams: { kafka: 1 }, par: { nodes: { small: { is: kafka, cpu: 0.3 } } } }
  zookeeper: { version: 3.9.4 }
  kafka: { version: 3.9.2, metadata: zookeeper, settings: { replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector } }
  topics:
    clicks: { placement: [kafka-fra-1 kafka-ams-1 small], min.insync.replicas: 1 }
load:
  producers: { web: { rate: 30/s } }
  consumers:
    near: { settings: { client.rack: ams } }
    far: { settings: { client.rack: fra } }
steps:
  - { after: 8s, as: x, stall-disk: { zone: ams } }
  - { after: 5s, set-rate: { rate: 100/s } }
  - { after: 5s, stop: { node: small } }
  - { after: 1s, start: { node: small } }
  - { after: 35s, release-disk: { same-as: x } }
expect: { consumer: { delivered-within: 5s } }
