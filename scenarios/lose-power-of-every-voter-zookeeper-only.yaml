# yaml-language-server: $schema=schema/scenario.schema.json
# Nobody survives who could have kept what was acknowledged: what is there afterwards was on the disks.
question: Does the ensemble keep every acknowledged znode when all of its voters lose power at one instant?
tags: [power, quorum, zookeeper, outage]
topology:
  sites: { east: [a, b], west: [c, d] }
  zones:
    a: { zookeeper: 1 }
    b: { zookeeper: 1 }
    c: { zookeeper: 1 }
    d: {}
  # ZooKeeper syncs its log before it acknowledges. With forceSync=no in these settings it does not, and the same run shows a loss.
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
steps:
  - { after: 5s, as: outage, power-off: { site: [east, west] } }
  - { when: writes-as-predicted, within: 60s, power-on: { same-as: outage } }

# There is no expect: here. The planner predicts that the quorum is lost; that no acknowledged znode may be missing afterwards is asked of every run.
expect: { may-stop: { quorum: true, layouts: "*" } }
