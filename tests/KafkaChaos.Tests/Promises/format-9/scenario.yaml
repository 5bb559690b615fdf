question: Does writing go on when one of three zones loses power?
topology:
  zones: { a: &zone { zookeeper: 1, kafka: 1 }, b: *zone, c: *zone }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
  kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 10000 } }
  topics: { orders: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
load: { rate: 30/s, acks: all, idempotence: false }
steps:
  - { after: 3s, as: outage, power-off: { zone-of: { leader-of: orders/0 } } }
  - { when: writes-succeed, within: 60s, power-on: { same-as: outage } }
