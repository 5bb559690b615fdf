# yaml-language-server: $schema=schema/scenario.schema.json
question: Can two zones carry the load of three if the brokers have CPU to spare?
tags: [load, zone]
topology: { zookeeper: brokers-with-little-cpu, kraft: brokers-with-little-cpu-kraft }
load:
  rate: 6/s
  record: 200KB
  settings: { compression.type: lz4, linger.ms: 300, batch.size: 4000000, message.max.bytes: 4000000 }
steps:
  - { after: 3s, set-rate: { rate: 10/s } }
  # Each rate is held for long enough to show whether a backlog grows.
  - { after: 12s, as: outage, stop: { zone: c } }
  - { after: 18s, set-rate: { rate: 6/s } }
  - { after: 0s, start: { same-as: outage } }
expect: { capacity: enough }
