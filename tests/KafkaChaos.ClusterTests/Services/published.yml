# As most teams have it: the service itself runs on the developer's machine.
services:
  queue:
    image: confluentinc/cp-kafka:7.9.0
    ports: ["${KAFKA_PORT:?}:29092"]
    environment:
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://queue:19092,HOST://localhost:${KAFKA_PORT}

  store:
    image: kafkachaos/services:bookworm
    ports: ["${DATABASE_PORT:?}:5432"]
