services:
  zookeeper:
    image: zookeeper:3.9.4

  queue:
    image: bitnami/kafka:3.9.2
    depends_on: [zookeeper]
    ports: ["${KAFKA_PORT}:9094"]
    environment:
      KAFKA_CFG_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_CFG_ADVERTISED_LISTENERS: IN://queue:19092,OUT://localhost:${KAFKA_PORT}
      KAFKA_CFG_LISTENERS: IN://:19092,OUT://:9094

  web:
    image: kafkachaos/services:bookworm
    depends_on: [queue]
    ports: ["${WEB_PORT}:8080"]
    environment:
      QUEUE: queue:19092
      API_TOKEN: not-for-the-logs
    command:
      - python
      - -uc
      - |
        import confluent_kafka, http.server, os
        print("token:", os.environ["API_TOKEN"])
        producer = confluent_kafka.Producer({"bootstrap.servers": os.environ["QUEUE"]})
        producer.produce("greetings", b"hello")
        assert producer.flush(60) == 0
        http.server.HTTPServer(("", 8080), http.server.SimpleHTTPRequestHandler).serve_forever()
    healthcheck:
      test: [CMD, python, -c, "import socket; socket.create_connection(('127.0.0.1', 8080))"]

  optional:
    image: nobody/has-this
    profiles: [debug]
