# yaml-language-server: $schema=../../scenarios/schema/topology.schema.json
# Its way to Kafka 4 has a whole migration, and so most commands that a runbook has for a node.
zones: { east: &both { zookeeper: 1, kafka: 1 }, west: *both, north: *both }
zookeeper: { version: 3.9.4, image: official }
kafka: { version: 3.9.2, metadata: zookeeper, image: official }
topics:
  payments: { partitions: 3, replication: 3, min.insync.replicas: 2 }
