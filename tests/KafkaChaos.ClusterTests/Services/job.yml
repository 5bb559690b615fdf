# As teams write it for one broker: the job knows neither that "parcels" exists, nor that there are three brokers.
services:
  zookeeper:
    image: zookeeper:3.9.4

  queue:
    image: apache/kafka:3.9.2
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://queue:19092

  topics:
    image: localhost:1/look-alike/apache/kafka:3.9.2
    command: sh /topics.sh
    volumes: ["./topics.sh:/topics.sh", "./kafka-topics.sh:/opt/kafka/bin/kafka-topics.sh:ro"]

  shipping:
    image: kafkachaos/services:bookworm
    command: python -u /same-partition.py
    stop_signal: SIGKILL
    volumes: ["./same-partition.py:/same-partition.py", "./labels:/labels"]
    depends_on:
      topics: { condition: service_completed_successfully }
