# yaml-language-server: $schema=schema/scenario.schema.json
# Each partition has two replicas in each of two sites, and a witness in a third place has the deciding vote.
question: Does every acknowledged record survive when each site in turn loses power?
tags: [site, power]
topology: { zookeeper: two-sites-and-a-witness, kraft: two-sites-and-a-witness-kraft }
load:
  producers: { producer: { rate: 60/s } }
  consumers: { consumer: { group: readers } }
steps:
  - repeat: each-site
    steps:
      # Only what was written before a power failure is at risk, so the load runs first.
      - { after: 10s, when: full-in-sync, within: 60s, as: outage, power-off: { each: site } }
      - { when: writes-as-predicted, within: 60s, power-on: { same-as: outage } }
