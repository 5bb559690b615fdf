# yaml-language-server: $schema=schema/scenario.schema.json
# For the cluster, nothing is wrong with this broker. It stays leader, and its partitions wait.
question: Do clients go on without loss or duplicates after they could not reach a partition leader?
tags: [network, clients, outage]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load: { rate: 60/s }
steps:
  - { after: 5s, as: cut, isolate: { leader-of: orders/0, from: clients } }
  - { when: writes-as-predicted, within: 60s, heal: { same-as: cut } }
expect: { may-stop: { topics: "*", layouts: "*" } }
