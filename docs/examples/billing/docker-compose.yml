# A small service with a usual bug. FIXED=true in the environment switches its fix on.
services:
  billing:
    build:
      context: .
      args:
        PYTHON_IMAGE: ${PYTHON_IMAGE:-python:3.12-slim}
    environment:
      KAFKA_BROKERS: kafka:29092
      DATABASE_HOST: db
      DATABASE_PASSWORD: only-an-example
      FIXED: ${FIXED:-false}
    init: true
    restart: unless-stopped
    depends_on:
      kafka: { condition: service_started }
      db: { condition: service_healthy }

  db:
    image: ${POSTGRES_IMAGE:-postgres:17}
    environment:
      POSTGRES_PASSWORD: only-an-example
    healthcheck:
      test: pg_isready --host 127.0.0.1
      interval: 2s
      retries: 60
    volumes:
      - invoices:/var/lib/postgresql/data

  kafka:
    image: apache/kafka:3.9.2
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://:29092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:29092
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1

volumes:
  invoices:
