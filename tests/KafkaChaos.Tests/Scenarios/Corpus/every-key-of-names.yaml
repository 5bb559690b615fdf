# yaml-language-server: $schema=../../../../scenarios/schema/scenario.schema.json
# A new address can't be in a scenario with a distance, several hosts or TLS, as every-key.yaml has them.
question: Are the faults of names read?
topology:
  zones: { a: { zookeeper: 1 }, b: { zookeeper: 1 }, c: { nodes: { third: { is: zookeeper, shown-as: zk03 } } } }
  names: { a: { zookeeper: [zk01] } }
  zookeeper: { version: 3.9.4 }
steps:
  - { after: 5s, new-address: { zone: [a, b], rolling: zone } }
  - { after: 5s, as: no-name, hide-name: { zone: c } }
  - { after: 5s, restore-name: { same-as: no-name } }
expect:
  may-stop: { quorum: true, topics: [orders], consumers: "*", service: true, layouts: [prod] }
  accepted:
    - { zone: c, harm: outage, reason: Its name is hidden. }
    - { cluster: groups, harm: stops, without: zone c, left: 1 of 3, cause: cannot-start }
