# yaml-language-server: $schema=schema/scenario.schema.json
# A negative control: it passes only if a broker is overloaded. The rate that does so depends on the machine's cores.
question: What do producers suffer when two zones get a load that only three can carry?
tags: [load, zone, negative-control]
topology: { zookeeper: brokers-with-little-cpu, kraft: brokers-with-little-cpu-kraft }
load:
  rate: 6/s
  record: 900KB
  settings: { compression.type: lz4, linger.ms: 300, batch.size: 4000000, message.max.bytes: 4000000 }
steps:
  - { after: 3s, set-rate: { rate: 60/s } }
  # Each rate is held for long enough to show whether a backlog grows.
  - { after: 12s, as: outage, stop: { zone: c } }
  - { after: 18s, set-rate: { rate: 6/s } }
  - { after: 0s, start: { same-as: outage } }
expect: { capacity: exceeded, may-stop: { topics: [orders] } }
