# On top of compose.yml: its image makes it look like a job, and only its script shows that it is a consumer.
services:
  viewer:
    image: localhost:1/look-alike/apache/kafka:3.9.2
    command: sh /viewer.sh
    volumes: ["./viewer.sh:/viewer.sh:ro"]
