# yaml-language-server: $schema=../schema/scenario.schema.json
# ZOOKEEPER-2332: a crash right after ZooKeeper made a new transaction log leaves that file empty, and the server
# never starts again. A release with the fix removes the file, and copies what it lacks from the leader.
question: Does a ZooKeeper server start again when a crash has left its newest transaction log empty?
tags: [known-bug, disk, zookeeper]
topology:
  zones: { a: { zookeeper: 1 }, b: { zookeeper: 1 }, c: { zookeeper: 1 } }
  # A new log begins after at most 100 writes.
  zookeeper: { version: 3.8.6, settings: { tickTime: 500, snapCount: 100 } }
steps:
  - { after: 5s, as: crash, kill: { node: zookeeper-a-1 } }
  - { after: 0s, damage: { same-as: crash, file: log, how: empty } }
  # The others write on meanwhile, so that it has something to catch up on.
  - { after: 8s, start: { same-as: crash } }
