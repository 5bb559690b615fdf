# yaml-language-server: $schema=schema/scenario.schema.json
# Over three lines of ZooKeeper. Whoever leads is replaced last, so each round has one election.
question: Does a ZooKeeper ensemble go on being written while it is upgraded twice?
tags: [upgrade, zookeeper]

topology:
  sites: { site-1: [a], site-2: [b], site-3: [c] }
  zones: { a: { zookeeper: 1 }, b: { zookeeper: 1 }, c: { zookeeper: 1 } }
  zookeeper: { version: 3.6.4, settings: { tickTime: 500 } }

steps:
  - { after: 5s, upgrade: { site: [site-1, site-2, site-3], to: 3.8.6 } }
  - { when: quorum-whole, within: 60s, upgrade: { site: [site-1, site-2, site-3], to: 3.9.4 } }
