# yaml-language-server: $schema=../../../../scenarios/schema/scenario.schema.json
# The keys and words that say site where others say domain.
question: Does the cluster go on when its sites fail in turn?
topology:
  sites: { east: [a, b], west: c }
  zones:
    a: { zookeeper: 1, kafka: 1 }
    b: { zookeeper: 1, kafka: 1 }
    c: { zookeeper: 1, kafka: 1 }
  zookeeper: { version: 3.9.4 }
  kafka: { version: 3.9.2, metadata: zookeeper }
  topics:
    orders: { partitions: 3, replication: 3, min.insync.replicas: 2 }
load:
  producers: { shop: { rate: 15/s } }
steps:
  - { after: 5s, as: first, kill: { site: west } }
  - { after: 5s, start: { same-as: first } }
  - { after: 5s, as: second, pause: { site-of: { role: controller } } }
  - { after: 5s, resume: { same-as: second } }
  - { after: 5s, restart: { random: site } }
  - repeat: each-site
    steps:
      - { after: 5s, restart: { each: site } }
