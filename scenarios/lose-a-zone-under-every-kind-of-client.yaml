# yaml-language-server: $schema=schema/scenario.schema.json
# Producers with keys, without guarantees and with transactions, a consumer group and an assigned consumer: each has
# its own way through the loss of a zone, and each is judged by what it was promised.
question: Does every kind of client come through the loss of the zone of the quorum leader with what it was promised?
tags: [zone, clients]
topology: { zookeeper: three-topics, kraft: three-topics-kraft }
load:
  producers:
    shop: { topic: orders, rate: 50/s, keys: hashed }
    # An acknowledgement of the leader alone promises nothing once the leader dies.
    tracker: { topic: clicks, rate: 50/s, acks: leader }
    bank: { topic: ledger, rate: 20/s, transactions: 10 }
  consumers:
    billing: { topic: [orders, ledger], group: billing, members: 2 }
    archive: {}
steps:
  - { after: 5s, as: outage, kill: { zone-of: { role: quorum-leader } } }
  - { when: writes-as-predicted, within: 60s, start: { same-as: outage } }
# Only the tracker's records may be lost, those that no follower had when their leader died. A follower counts as in sync
# until it was not caught up for replica.lag.time.max.ms: of a third of 50/s those of 30 s.
expect: { producer: { lost: { at-most: 500 } } }
