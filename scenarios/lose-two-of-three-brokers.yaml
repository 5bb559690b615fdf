# yaml-language-server: $schema=schema/scenario.schema.json
# Nobody can write orders until a second broker is back. Clicks go on, but their readers can't commit what they have read.
question: Which topics can be written when two of three brokers are dead?
tags: [clients, outage]
topology: { zookeeper: strict-and-lax-topics, kraft: strict-and-lax-topics-kraft }
load:
  producers:
    # What only one replica took before the others died is sent again, and can be there twice: duplicates are counted, not judged.
    shop: { topic: orders, rate: 30/s, idempotence: false }
    tracker: { topic: clicks, rate: 200/s }
  consumers:
    readers: { topic: clicks, group: readers }
steps:
  - { after: 5s, as: outage, kill: { node: [kafka-a-1, kafka-b-1] } }
  - { when: writes-as-predicted, within: 60s, start: { same-as: outage } }
expect: { may-stop: { topics: [orders], consumers: [readers] } }
