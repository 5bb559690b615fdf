# yaml-language-server: $schema=schema/scenario.schema.json
# The same three sites as in lose-one-zone-of-three, with what a larger cluster would have: a hierarchical ensemble,
# an observer, settings of single nodes, a memory limit, and a topic whose replicas are placed by hand.
question: Does a hierarchical ensemble with an observer, and a topic placed by hand, survive the loss of a zone chosen at random?
tags: [zone, quorum, zookeeper]

# Every random choice comes from the seed: the same seed chooses the same zone.
seed: 11

topology:
  sites: { site-1: a, site-2: b, site-3: c }
  zones:
    a: { zookeeper: 1, kafka: 1 }
    b: { zookeeper: 1, kafka: 1 }
    c:
      zookeeper: 1
      nodes:
        # An observer serves clients and has no vote.
        observer-c: { is: observer, settings: { snapCount: 1000 } }
        kafka-c-1: { is: kafka, settings: { num.io.threads: 4 }, memory: 768MiB, heap: 320MiB }
  zookeeper:
    version: 3.9.4
    settings: { tickTime: 500 }
    # A quorum is a majority of the votes in a majority of the groups.
    groups: { one: zookeeper-a-1, two: zookeeper-b-1, three: zookeeper-c-1 }
  kafka:
    version: 3.9.2
    metadata: zookeeper
    settings: { zookeeper.session.timeout.ms: 6000 }
  topics:
    orders: { partitions: 3, replication: 3, min.insync.replicas: 2 }
    # The preferred leader stands first.
    audit:
      min.insync.replicas: 1
      placement: [[kafka-a-1, kafka-b-1], [kafka-b-1, kafka-c-1], [kafka-c-1, kafka-a-1]]

load: { rate: 60/s }

steps:
  - { when: { acknowledged: 300 }, within: 1m, as: outage, kill: { random: zone } }
  - { when: writes-as-predicted, within: 60s, start: { same-as: outage } }
