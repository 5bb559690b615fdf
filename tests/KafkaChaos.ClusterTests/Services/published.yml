# As most teams have it: the service itself runs on the developer's machine.
services:
  zookeeper:
    image: zookeeper:3.9.4

  queue:
    image: apache/kafka:3.9.2
    ports: ["${KAFKA_PORT:?}:29092"]
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://queue:19092,HOST://localhost:${KAFKA_PORT}

  store:
    image: kafkachaos/services:bookworm
    ports: ["${DATABASE_PORT:?}:5432"]
