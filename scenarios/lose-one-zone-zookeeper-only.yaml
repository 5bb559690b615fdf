# yaml-language-server: $schema=schema/scenario.schema.json
# ZooKeeper alone, for machines without a Kafka distribution: no broker, so no topics and no load.
question: Does the ensemble keep its quorum when the zone of its leader dies?
tags: [zone, quorum, zookeeper]

topology:
  # Without the key sites, every zone is a physical site of its own.
  zones:
    a: { zookeeper: 1 }
    b: { zookeeper: 1 }
    c: { zookeeper: 1 }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }

steps:
  - { after: 5s, as: outage, kill: { zone-of: { role: zookeeper-leader } } }
  - { when: writes-as-predicted, within: 60s, start: { same-as: outage } }

# There is no expect: here. Two of three voters are a majority, so the planner predicts that the quorum survives.
