question: Do five voters keep their quorum when two of them die?
topology:
  zones: { a: { zookeeper: 2 }, b: { zookeeper: 2 }, c: { zookeeper: 1 } }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
steps:
  - { after: 3s, as: first, kill: { node: zookeeper-a-1 } }
  - { after: 8s, as: second, kill: { node: zookeeper-b-1 } }
  - { after: 10s, start: { node: [zookeeper-a-1, zookeeper-b-1] } }
