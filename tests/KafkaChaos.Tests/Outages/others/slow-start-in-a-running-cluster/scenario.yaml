question: "Does staging survive the loss of a zone?"
topology:
  unknown: [voters]
  zones:
    a: { nodes: { k1: { is: kafka, id: 1 }, k2: { is: kafka, id: 2 } } }
    c: { nodes: { k3: { is: kafka, id: 3 } } }
  kafka: { version: 3.9.2, metadata: zookeeper, racks: true, settings: { min.insync.replicas: 2, zookeeper.session.timeout.ms: 6000 } }
  topics: { kafkachaos-5fab6c71: { min.insync.replicas: 2, placement: ["1 2 3", "2 3 1", "3 1 2"] } }
load: { rate: 30/s, acks: all }
steps: [{ after: 2s, kill: { zone: a } }, { after: 15s, start: { zone: a } }]
expect: { recovers-by-itself: true }
not-checked: ["KafkaChaos saw this cluster from outside. It has no logs, disks or process states of the nodes, and saw only metadata and offsets of your topics."]
