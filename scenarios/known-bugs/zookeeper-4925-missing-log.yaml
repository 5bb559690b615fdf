# yaml-language-server: $schema=../schema/scenario.schema.json
# ZOOKEEPER-4925: a server that replays its logs doesn't notice that one of them is missing. It rejoins, and serves
# a tree without the znodes of that log. A release with the fix finds the gap and refuses to start, which is right.
question: Does a ZooKeeper server with a gap in its transaction logs refrain from serving an incomplete tree?
tags: [known-bug, disk, zookeeper]
topology:
  zones: { a: { zookeeper: 1 }, b: { zookeeper: 1 }, c: { zookeeper: 1 } }
  # A new log begins after at most 100 writes.
  zookeeper: { version: 3.8.6, settings: { tickTime: 500, snapCount: 100 } }
steps:
  - { after: 12s, as: crash, kill: { node: zookeeper-a-1 } }
  # Without the later snapshots, the server has to replay every log.
  - { after: 0s, damage: { same-as: crash, file: snapshot, which: all-but-oldest, how: missing } }
  - { after: 0s, damage: { same-as: crash, file: log, which: middle, how: missing } }
  # The others write on meanwhile, so that it has something to catch up on.
  - { after: 8s, start: { same-as: crash } }
