# yaml-language-server: $schema=../../../../scenarios/schema/scenario.schema.json
question: Does the shop log every order when it is killed?
service:
  name: shop
  host-command: [./mvnw, spring-boot:run]
  folder: .
  set-up: curl --fail localhost:8080/seed
  input: { url: 'http://localhost:8080/orders', value-file: order.json }
  output: log:shop
steps:
  - { after: 5s, kill: { service: shop } }
  - { after: 5s, start: { service: shop } }
topology:
  zones: { a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 } }
  kafka: { version: 4.3.1, metadata: kraft }
  topics:
    orders: { partitions: 3, replication: 3, min.insync.replicas: 2 }
    invoices: { partitions: 3, replication: 3, min.insync.replicas: 2 }
