# yaml-language-server: $schema=schema/scenario.schema.json
question: Does this release of Kafka keep its guarantees when brokers fail while their logs differ?
tags: [release]
tests: release
topology: { zookeeper: two-small-topics, kraft: two-small-topics-kraft }
load:
  # With one producer, a retry puts the same record at the same offset, which hides a log that was not truncated.
  producers:
    shop-1: &shop
      topic: orders
      rate: 20/s
      settings: &impatient
        # With several requests in flight, librdkafka can write a record twice by its own fault.
        max.in.flight: 1
        request.timeout.ms: 3000
        socket.timeout.ms: 4000
        # A broker that starts alone briefly denies its topics, and by default librdkafka then waits for 30 s.
        topic.metadata.propagation.max.ms: 1000
    shop-2: *shop
    shop-3: *shop
    bank: { topic: payments, rate: 10/s, transactions: 3, abort-every: 3, settings: *impatient }
  consumers:
    audit: { topic: [orders, payments], settings: { socket.timeout.ms: 4000, topic.metadata.propagation.max.ms: 1000 } }
# Time is the subject of every wait with after: it decides how far the replicas drift apart, or which timeout passes.
steps:
  # The leader loses power with writes in flight that only one follower has. One partition elects that follower, which
  # must recognize the retries. The other elects the second follower, so the first must drop them.
  - { after: 1s, as: behind, isolate: { zone: b, from: { zone: a } } }
  - { after: 500ms, as: dark, power-off: { zone: a } }
  - { when: writes-succeed, within: 60s, heal: { same-as: behind } }
  - { after: 0s, power-on: { same-as: dark } }
  - { when: full-in-sync, within: 60s, elect-leaders: {} }

  # The leader dies ahead of both followers, and returns with records that it must drop.
  - { when: writes-succeed, within: 60s, as: ahead, isolate: { zone: a, from: { zone: [b, c] } } }
  - { after: 1s, as: crash, kill: { zone: a } }
  - { when: writes-succeed, within: 60s, heal: { same-as: ahead } }

  # It copies too slowly to catch up, so from now on it must neither join the ISR nor lead.
  - { after: 1s, as: slowly, slow: { zone: a, toward: { zone: [b, c] }, delay: 200ms } }
  - { after: 0s, start: { same-as: crash } }

  # Its successor is deposed, and still has clients. It must acknowledge nothing.
  - { after: 2s, as: deposed, isolate: { zone: b, from: { zone: [a, c, d] } } }

  # The last in-sync replica must refuse writes.
  - { after: 7s, kill: { zone: [a, b] } }
  - { after: 0s, heal: { zone: [a, b] } }

  # When that one dies, too, a stale replica comes back first, and must wait for it.
  # Until a controller has told it otherwise, it denies its topics, and librdkafka would fail all that it holds.
  - { after: 6s, kill: { zone: c } }
  - { after: 0s, as: hidden, isolate: { zone: a, from: clients } }
  - { after: 0s, start: { zone: a } }
  - { after: 7s, heal: { same-as: hidden } }
  - { after: 1s, start: { zone: [b, c] } }

# The steps stop clients on purpose, so these limits only tell a hang from a wait.
expect:
  replicas: agree
  leaders: { elected-within: 60s }
  producer: { unavailable-at-most: 90s }
  consumer: { delivered-within: 90s }
  recovered-within: 60s
