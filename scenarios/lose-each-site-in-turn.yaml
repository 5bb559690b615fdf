# yaml-language-server: $schema=schema/scenario.schema.json
# Two sites have the brokers. A witness in a third place lets either of them go on alone.
question: Does the cluster survive the loss of each of its sites?
tags: [site, quorum]
topology: { zookeeper: two-sites-and-a-witness, kraft: two-sites-and-a-witness-kraft }
load: { rate: 60/s }
steps:
  - repeat: each-site
    steps:
      - { when: full-in-sync, within: 60s, as: outage, kill: { each: site } }
      - { when: writes-as-predicted, within: 60s, start: { same-as: outage } }
