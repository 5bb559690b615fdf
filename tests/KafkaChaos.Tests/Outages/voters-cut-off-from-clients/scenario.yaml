question: "Does the cluster bear what this test does to it?"
topology: { zookeeper: { settings: { tickTime: 500 }, version: 3.9.4 }, zones: { a: { zookeeper: 3 } } }
steps:
  - { after: 136ms, isolate: { zone: [a], from: [clients], direction: both } }
  - { after: 20000ms, heal: { zone: [a] } }
