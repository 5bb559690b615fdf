services:
  queue:
    image: apache/kafka:3.9.2
    ports: ["7001:9092"]

  store:
    image: kafkachaos/services:bookworm
    ports: ["5432:5432"]

  ui:
    image: provectuslabs/kafka-ui
