# yaml-language-server: $schema=../../../../scenarios/schema/scenario.schema.json
question: Are the keys of moments and parts read?
tests: release
topology:
  zones: { a: { zookeeper: 1 }, b: { zookeeper: 1 }, c: { zookeeper: 1 } }
  zookeeper: { version: 3.9.4 }
steps:
  - repeat: 2
    parts: [stale, other]
    among: { role: voters }
    steps:
      - { after: 1s, kill: { part: stale } }
      - { after: 5s, start: { part: stale, wait: nothing } }
      - { when: { moment: diff, of: { part: stale } }, within: 20s, kill: { part: other } }
      - { when: { log: New election, until: ELECTION TOOK }, within: 20s, start: { part: other } }
