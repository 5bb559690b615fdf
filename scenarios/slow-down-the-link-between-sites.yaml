# yaml-language-server: $schema=schema/scenario.schema.json
question: Does the cluster keep its leaders while the link to the quorum leader's site is slow?
tags: [network, site]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load: { rate: 60/s }
steps:
  - { after: 5s, as: slow-link, slow: { site-of: { role: quorum-leader }, delay: 60ms, jitter: 20ms } }
  # The latency needs samples, and the sessions must hold for several of their timeouts.
  - { after: 20s, heal: { same-as: slow-link } }
