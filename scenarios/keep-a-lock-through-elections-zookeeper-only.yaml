# yaml-language-server: $schema=schema/scenario.schema.json
# Solr, HBase and ClickHouse rest on ephemeral znodes and versioned writes. The leader first dies, and then the next one freezes.
question: Does a lock in ZooKeeper keep one holder while its leaders fail?
tags: [quorum, zookeeper]
topology:
  zones: { a: { zookeeper: 1 }, b: { zookeeper: 1 }, c: { zookeeper: 1 } }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
locks: { sessions: 3 }
steps:
  - { after: 3s, as: crash, kill: { role: zookeeper-leader } }
  # The clients need time to pass the lock on under each new leader.
  - { after: 8s, start: { same-as: crash } }
  - { when: quorum-whole, within: 60s, as: frozen, pause: { role: zookeeper-leader } }
  # The pause outlasts the sessions, which the frozen leader still believes in.
  - { after: 16s, resume: { same-as: frozen } }
