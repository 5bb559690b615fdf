question: Does writing go on without either site, if each has two replicas and a third voter is elsewhere?
topology:
  sites: { east: [a], west: [c], elsewhere: [w] }
  zones:
    a: { zookeeper: 1, kafka: 2 }
    c: { zookeeper: 1, kafka: 2 }
    w: { zookeeper: 1 }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 10000 } }
  topics: { orders: { partitions: 4, replication: 4, min.insync.replicas: 2 } }
load: { rate: 40/s, acks: all, idempotence: false }
steps:
  - { when: full-in-sync, within: 60s, as: east, power-off: { site: east } }
  - { when: writes-succeed, within: 60s, power-on: { same-as: east } }
  - { when: full-in-sync, within: 60s, as: west, power-off: { site: west } }
  - { when: writes-succeed, within: 60s, power-on: { same-as: west } }
  - { when: full-in-sync, within: 60s, as: elsewhere, power-off: { site: elsewhere } }
  - { when: writes-succeed, within: 60s, power-on: { same-as: elsewhere } }
