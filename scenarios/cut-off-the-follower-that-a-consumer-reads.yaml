# yaml-language-server: $schema=schema/scenario.schema.json
question: What does a consumer suffer when the replica in its zone lags, and when it can't reach that replica?
tags: [clients, network, outage]
topology: { zookeeper: follower-fetching, kraft: follower-fetching-kraft }
load:
  producers:
    shop: { rate: 30/s }
  consumers:
    in-zone-c: { settings: { client.rack: c } }
    from-the-leader: { topic: orders }
steps:
  - { after: 3s, as: away, isolate: { zone: c, from: clients } }
  # The stall of the consumer in zone c is the subject. No failover ends it.
  - { after: 6s, heal: { same-as: away } }
  # The follower leaves the ISR, but goes on answering its consumer that there is nothing new.
  - { after: 5s, as: lag, isolate: { zone: c, from: { zone: a } } }
  # This outlasts replica.lag.time.max.ms.
  - { after: 15s, heal: { same-as: lag } }
# If zone c has the controller, the leader can't take the follower out of the ISR, so writing stops, too.
expect: { may-stop: { topics: [orders], consumers: [in-zone-c] } }
