# yaml-language-server: $schema=../../../../scenarios/schema/scenario.schema.json
question: Is every key of a service that takes requests read?
service:
  name: shop
  image: shop:1.4
  input: { url: "http://shop:8080/orders/{id}", method: PUT, ready-after: 5s, headers: { Accept: text/plain } }
  output: orders
  answers-within: 2s
steps:
  - { after: 1s, stop: { service: shop } }
topology:
  zones: { a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 } }
  kafka: { version: 4.3.1, metadata: kraft }
  topics:
    orders: { partitions: 3, replication: 3, min.insync.replicas: 2 }
    invoices: { partitions: 3, replication: 3, min.insync.replicas: 2 }
