services:
  shipping:
    environment:
      DATABASE_HOST: store
    depends_on:
      store: { condition: service_healthy }

  store:
    image: kafkachaos/services:bookworm
    healthcheck: { test: pg_isready --host 127.0.0.1, interval: 1s, retries: 60 }
