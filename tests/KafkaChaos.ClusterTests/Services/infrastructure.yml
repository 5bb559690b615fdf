services:
  queue:
    image: confluentinc/cp-kafka:7.9.0
    ports: ["7001:9092"]

  store:
    image: kafkachaos/services:bookworm
    ports: ["5432:5432"]

  ui:
    image: provectuslabs/kafka-ui
