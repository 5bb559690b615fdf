# yaml-language-server: $schema=schema/scenario.schema.json
# Most other scenarios write with KafkaChaos's own client, whose timeouts are short. These clients have their libraries'
# settings, so they wait for a broker without power long after it was replaced: each is held to a limit of its own.
question: Do stock Java and librdkafka clients go on by themselves, and lose nothing, when a zone loses power?
tags: [zone, power, clients]
topology: { zookeeper: three-zones, kraft: three-zones-kraft }
load:
  producers:
    java: { client: java, topic: orders, rate: 30/s }
    librdkafka: { client: librdkafka, topic: orders, rate: 30/s }
  consumers:
    java-readers: { client: java, topic: orders }
steps:
  - { after: 5s, as: outage, power-off: { zone-of: { leader-of: orders/0 } } }
  - { when: writes-as-predicted, within: 150s, power-on: { same-as: outage } }
