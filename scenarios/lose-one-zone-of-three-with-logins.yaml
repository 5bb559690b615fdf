# yaml-language-server: $schema=schema/scenario.schema.json
# After a failover, clients and brokers connect anew, and each connection needs TLS and authentication.
question: Does the cluster survive the loss of a zone if clients and brokers log in with SCRAM over TLS?
tags: [zone, security]
topology: { zookeeper: three-zones-with-logins, kraft: three-zones-with-logins-kraft }
load:
  producers: { orders: { rate: 60/s } }
  consumers: { readers: { group: g1 } }
steps:
  - { after: 5s, as: outage, kill: { zone-of: { role: quorum-leader } } }
  - { when: writes-as-predicted, within: 60s, start: { same-as: outage } }
