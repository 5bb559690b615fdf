services:
  zookeeper:
    image: zookeeper:3.9.4

  queue:
    image: apache/kafka:3.9.2
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://queue:19092

  shipping:
    image: kafkachaos/services:bookworm
    container_name: shipping
    command: python -u /planted.py
    stop_signal: SIGKILL
    restart: on-failure
    ports: ["127.0.0.1:18080:8080"]
    environment:
      QUEUE: queue:19092
      API_TOKEN: not-for-the-$$logs
    volumes: ["./planted.py:/planted.py:ro", "labels:/labels"]
    depends_on: [queue]

  rsyslog:
    image: kafkachaos/services:bookworm
    command: rsyslogd -n -iNONE -f /rsyslog.conf
    volumes: ["./rsyslog.conf:/rsyslog.conf:ro"]

volumes:
  labels: { external: true }
