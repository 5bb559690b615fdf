question: "Does the cluster survive the faults that your tests asked for?"
not-checked: ["Your own clients' records. The verdict covers only those that KafkaChaos wrote."]
topology:
  zones: { a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 } }
  kafka: { version: 3.9.2, metadata: kraft, settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3 } }
  topics: { kafkachaos-load: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
load: { producers: { kafkachaos: { topic: kafkachaos-load, rate: 15/s, settings: { topic.metadata.propagation.max.ms: 1000 } } } }
expect: { may-stop: { quorum: true, topics: ["*"], consumers: ["*"] } }
steps:
  - { after: 2887ms, as: cut, isolate: { zone: [a], from: all, direction: both } }
  - { after: 17000ms, heal: { same-as: cut } }
