# yaml-language-server: $schema=schema/scenario.schema.json
# The steps are those of "Rebuild the quorum" in the manual. The check rebuild tells what they cost.
question: When the site with most of the voters never comes back, how soon do writes return, and what is lost?
tags: [members, site, power, outage]
topology: { zookeeper: two-sites-and-a-spare-broker, kraft: two-sites-and-a-spare-broker-kraft }
load: { rate: 60/s, settings: { max.in.flight: 1 } }
steps:
  - { after: 5s, power-off: { site: east } }
  - { when: writes-as-predicted, within: 60s, rebuild-quorum: { site: west } }
  - { when: writes-succeed, within: 90s, add-broker: { zone: d } }
  - { when: writes-succeed, within: 60s, remove-broker: { site: east } }
expect:
  quorum: lost
  may-stop: { topics: [orders] }
