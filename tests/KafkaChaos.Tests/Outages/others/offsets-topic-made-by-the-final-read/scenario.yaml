question: "Does the cluster keep its leaders while the link to the quorum leader's site is slow? (on kraft-stock)"
tags: [network, site]
topology:
  domains: { dc1: [eu-1a], dc2: [eu-1b], dc3: [eu-1c] }
  zones: { eu-1a: { combined: 1 }, eu-1b: { combined: 1 }, eu-1c: { combined: 1 } }
  kafka: { version: 4.3.1, metadata: kraft }
  topics: { events: { partitions: 6, replication: 3, min.insync.replicas: 2 } }
load: { rate: 60/s }
steps:
  - { after: 5s, as: slow-link, slow: { site-of: { role: quorum-leader }, delay: 60ms, jitter: 20ms } }
  - { after: 20s, heal: { same-as: slow-link } }
expect: { recovers-by-itself: true, producer: { lost: 0 } }
