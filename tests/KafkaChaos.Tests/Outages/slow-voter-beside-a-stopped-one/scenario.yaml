question: One voter is stopped for maintenance, and another has a slow network. Does the quorum go on?
topology:
  zones: { north: &z { zookeeper: 1 }, south: *z, west: *z }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
steps:
  - { after: 2s, as: maintenance, stop: { zone: north } }
  - { after: 7s, as: congestion, slow: { zone: south, delay: 3s } }
  - { after: 16s, heal: { same-as: congestion } }
  - { after: 0s, start: { same-as: maintenance } }
