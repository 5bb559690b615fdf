question: "Does the cluster survive the faults that your tests asked for?"
not-checked: ["Your own clients' records. The verdict covers only those that KafkaChaos wrote."]
topology:
  zones:
    a: { zookeeper: 1, kafka: 1 }
    b: { zookeeper: 1, kafka: 1 }
    c: { zookeeper: 1, kafka: 1 }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 6000, offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3 } }
  topics:
    orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }
    kafkachaos-load: { partitions: 3, replication: 3, min.insync.replicas: 2 }
    kafkachaos-twin-of-orders: { partitions: 3, replication: 3, min.insync.replicas: 2, twin-of: [orders] }
load:
  producers:
    kafkachaos: { topic: kafkachaos-load, rate: 15/s, settings: { topic.metadata.propagation.max.ms: 1000 } }
    twin-1: { topic: kafkachaos-twin-of-orders, rate: 15/s, settings: { topic.metadata.propagation.max.ms: 1000 } }
expect: { may-stop: { quorum: true, topics: ["*"], consumers: ["*"] } }
steps:
  - { after: 8159ms, as: cut, isolate: { zone: [a], from: all, direction: both } }
  - { after: 16000ms, heal: { same-as: cut } }
