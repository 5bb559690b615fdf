question: Does a follower catch up if it is killed while it does so?
tests: release
topology:
  zones:
    a: { zookeeper: 1 }
    b: { zookeeper: 1 }
    c: { zookeeper: 1 }
  zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
steps:
  - repeat: 2
    parts: [stale, second, third]
    steps:
      - { when: writes-succeed, within: 60s, isolate: { part: stale, from: peers } }
      - { after: 5s, slow: { part: [second, third], toward: { part: stale }, rate: 64kbit/s } }
      - { after: 0s, heal: { part: stale, wait: nothing } }
      - { when: { moment: catch-up, of: { part: stale } }, within: 20s, kill: { part: stale } }
      - { after: 0s, heal: { part: [second, third] } }
      - { after: 0s, start: { part: stale } }
expect: { quorum: { elected-within: 40s }, recovered-within: 30s }
