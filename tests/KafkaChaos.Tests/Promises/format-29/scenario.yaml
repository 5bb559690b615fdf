# yaml-language-server: $schema=schema/scenario.schema.json
# Three sites, one zone in each, one ZooKeeper and one broker in each zone: any one site may be lost.
question: Does the cluster keep its quorum and every acknowledged record when the zone of the ZooKeeper leader dies?
tags: [zone, zookeeper]

topology:
  # A site is a physical place, such as a data center. Zones in one site would die together; here none share one.
  sites: { site-1: [a], site-2: [b], site-3: [c] }
  zones:
    a: &node-of-each { zookeeper: 1, kafka: 1 }
    b: *node-of-each
    c: *node-of-each
  zookeeper:
    version: 3.9.4
    # A short tick makes elections and session expiry fast; sessions are negotiated into 2 to 20 ticks.
    settings: { tickTime: 500 }
  kafka:
    version: 3.9.2
    metadata: zookeeper
    # A dead broker loses its partitions when its session expires: about this long after its last sign of life.
    # On two cores, brokers would still be creating the stock 50 partitions for offsets when the zone dies.
    settings: { zookeeper.session.timeout.ms: 6000, offsets.topic.num.partitions: 3 }
  topics:
    # One replica a zone; two of three must hold a record before it is acknowledged.
    orders: { partitions: 6, replication: 3, min.insync.replicas: 2 }

# Records are due at a fixed rate whether or not the cluster answers, so that an outage cannot hide.
# One consumer reads every partition meanwhile.
load: { rate: 60/s, acks: all, idempotence: true, record: 100B, consumers: 1 }

steps:
  # Which node leads is looked up when the step is due; every node of its zone is killed at once.
  - { after: 2s, as: outage, kill: { zone-of: { role: zookeeper-leader } } }
  # The zone comes back as soon as every client has carried on without it.
  - { when: writes-as-predicted, within: 60s, start: { same-as: outage } }

# There is no expect: here. Expected is then what the planner predicts from the topology alone (the quorum
# survives, every partition finds a new leader, no acknowledged record is lost, none twice, none out of order),
# with bounds on the outages derived from the settings above.
