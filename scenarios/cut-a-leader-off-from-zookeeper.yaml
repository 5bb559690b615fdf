# yaml-language-server: $schema=schema/scenario.schema.json
# The other brokers and the clients still reach it, so it learns last that it leads no longer.
question: Is anything lost when a partition leader can't reach ZooKeeper, but everybody else?
tags: [network, zookeeper]
topology: three-zones
load: { rate: 60/s }
steps:
  - { after: 5s, as: cut, isolate: { leader-of: orders/0, from: zookeeper } }
  - { when: writes-as-predicted, within: 60s, heal: { same-as: cut } }
