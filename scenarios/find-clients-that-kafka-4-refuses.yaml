# yaml-language-server: $schema=schema/scenario.schema.json
# Kafka 3.9 still serves clients older than 2.1, and counts their requests: with --observe, an alert tells of them. The producer
# named old speaks as Kafka 0.9 did.
question: Do clients that Kafka 4 refuses go on writing on Kafka 3.9?
tags: [upgrade, clients, kraft]
topology: three-zones-kraft

load:
  producers:
    current: { topic: orders, rate: 30/s }
    old: { topic: orders, rate: 30/s, idempotence: false, settings: { api.version.request: false, broker.version.fallback: 0.9.0 } }

steps:
  # The brokers need some time to count the requests of each client.
  - { after: 10s, restart: { node: combined-b-1 } }
