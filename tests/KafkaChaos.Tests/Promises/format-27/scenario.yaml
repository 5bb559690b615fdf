question: Does the quorum go on without its leader?
topology:
  zones: { a: { zookeeper: 1 }, b: { zookeeper: 1 }, c: { zookeeper: 1 } }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
steps:
  - { after: 1s, as: outage, kill: { role: zookeeper-leader } }
  - { after: 5s, start: { same-as: outage } }
