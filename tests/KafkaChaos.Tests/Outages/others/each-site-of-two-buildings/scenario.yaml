question: "Does every acknowledged record survive when each site in turn loses power? (on two-buildings)"
tags: [site, power]
topology:
  sites: { main: [az-a, az-b], annex: [az-c] }
  zones:
    az-a: { zookeeper: 1, kafka: 1 }
    az-b: { zookeeper: 1, kafka: 1 }
    az-c: { zookeeper: 1, kafka: 1 }
  zookeeper: { version: 3.8.6, settings: { tickTime: 500 } }
  kafka: { version: 3.6.0, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 6000 } }
  topics: { parcel.scans: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
load: { rate: 60/s }
steps:
  - { repeat: each-site, steps: [{ after: 10s, when: full-in-sync, within: 60s, as: outage, power-off: { each: site } }, { when: writes-as-predicted, within: 60s, power-on: { same-as: outage } }] }
expect: { recovers-by-itself: true, producer: { lost: 0 } }
