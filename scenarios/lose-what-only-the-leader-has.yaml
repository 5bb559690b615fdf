# yaml-language-server: $schema=schema/scenario.schema.json
# A negative control: it passes only if records are lost.
question: What is lost with acks=1 when a leader dies that its followers could no longer read from?
tags: [clients, negative-control]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load: { rate: 60/s, acks: leader }
steps:
  - { after: 5s, as: cut, isolate: { leader-of: orders/0, from: peers } }
  # Before its followers leave the ISR: one of them becomes leader without the last records.
  - { after: 4s, as: crash, kill: { same-as: cut } }
  - { when: writes-succeed, within: 60s, heal: { same-as: cut } }
  - { after: 0s, start: { same-as: crash } }
expect: { producer: { lost: { at-least: 1 } } }
