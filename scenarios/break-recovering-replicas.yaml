# yaml-language-server: $schema=schema/scenario.schema.json
question: Does this release of Kafka keep its guarantees when brokers fail while they recover?
tags: [release]
tests: release
topology: { zookeeper: every-order-of-replicas, kraft: every-order-of-replicas-kraft }
load:
  # With one producer, a retry puts the same record at the same offset, which hides a log that was not truncated.
  # Each writes to one partition, because a request that hangs holds up all others to that broker.
  producers:
    abc-1: &abc
      topic: abc
      rate: 8/s
      settings: &impatient
        # With several requests in flight, librdkafka can write a record twice by its own fault.
        max.in.flight: 1
        request.timeout.ms: 8000
        socket.timeout.ms: 9000
        topic.metadata.propagation.max.ms: 1000
    abc-2: *abc
    acb-1: &acb { topic: acb, rate: 8/s, settings: *impatient }
    acb-2: *acb
    bac-1: &bac { topic: bac, rate: 8/s, settings: *impatient }
    bac-2: *bac
    bca-1: &bca { topic: bca, rate: 8/s, settings: *impatient }
    bca-2: *bca
    cab-1: &cab { topic: cab, rate: 8/s, settings: *impatient }
    cab-2: *cab
    cba-1: &cba { topic: cba, rate: 8/s, settings: *impatient }
    cba-2: *cba
    bank-1: &bank { topic: payments, rate: 10/s, transactions: 3, abort-every: 3, settings: *impatient }
    bank-2: *bank
  consumers:
    audit: { settings: &reading { socket.timeout.ms: 4000, topic.metadata.propagation.max.ms: 1000 } }
    nearby: { settings: { <<: *reading, client.rack: c } }
# Time is the subject of every wait with after: it decides how far the replicas drift apart, or which timeout passes.
steps:
  # A broker dies, and another while coordinators load their state. Slow links keep their writes in flight.
  - repeat: 1
    parts: [first, second, third]
    among: { zone: [a, b, c] }
    steps:
      - { after: 1s, slow: { part: [second, third], toward: { zone: [a, b, c] }, delay: 200ms } }
      - { after: 1s, kill: { part: first } }
      - { when: coordinator-loading, within: 20s, kill: { part: second } }
      - { after: 0s, heal: { part: [second, third] } }
      - { after: 5s, start: { part: [first, second] } }

  # A leader dies with records that only the follower has that won't succeed it. The successor hears late from that
  # follower, and dies right after its first acknowledgement.
  - repeat: 2
    parts: [old, next, ahead]
    among: { zone: [a, b, c] }
    steps:
      - { when: full-in-sync, within: 90s, elect-leaders: {} }
      - { when: writes-succeed, within: 60s, isolate: { part: old, from: { part: next } } }
      - { after: 500ms, kill: { part: old } }
      - { after: 0s, slow: { part: next, toward: { part: ahead }, delay: 2s } }
      - { when: { moment: first-write, of: { part: next } }, within: 40s, kill: { part: next } }
      - { after: 0s, heal: { part: [old, next] } }
      - { after: 5s, start: { part: [old, next] } }

  # A leader dies with records that nobody else has. It is stopped while it recovers its logs, and loses power as soon
  # as it has truncated them. Its next start fails, because it reaches no quorum.
  - repeat: 1
    parts: [ahead, second, third]
    among: { zone: [a, b, c] }
    steps:
      - { when: full-in-sync, within: 90s, elect-leaders: {} }
      - { when: writes-succeed, within: 60s, isolate: { part: ahead, from: { part: [second, third] } } }
      - { after: 500ms, kill: { part: ahead } }
      - { after: 0s, heal: { part: ahead } }
      - { when: writes-succeed, within: 60s, start: { part: ahead, wait: nothing } }
      - { when: { moment: log-loading, of: { part: ahead } }, within: 60s, stop: { part: ahead } }
      - { after: 0s, start: { part: ahead, wait: nothing } }
      - { when: { moment: log-truncation, of: { part: ahead } }, within: 45s, power-off: { part: ahead } }
      - { after: 0s, isolate: { part: ahead } }
      - { after: 0s, power-on: { part: ahead } }
      - { after: 20s, heal: { part: ahead } }

# The steps stop clients on purpose, so these limits only tell a hang from a wait.
expect:
  replicas: agree
  leaders: { elected-within: 60s }
  producer: { unavailable-at-most: 90s }
  consumer: { delivered-within: 90s }
  recovered-within: 60s
