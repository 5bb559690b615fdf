"""Writes each record to the partition that it came from, and commits without waiting for that write."""
from confluent_kafka import Consumer, KafkaException, Producer

KAFKA = {"bootstrap.servers": "queue:19092", "reconnect.backoff.max.ms": 1000}
producer = Producer({**KAFKA, "message.timeout.ms": 0})
consumer = Consumer({**KAFKA, "group.id": "shipping", "auto.offset.reset": "earliest", "session.timeout.ms": 6000,
                     "auto.commit.interval.ms": 1000})
consumer.subscribe(["parcels", "returns"])
is_first = True
while True:
    record = consumer.poll(0.2)
    if record is None:
        continue
    if record.error():
        raise KafkaException(record.error())
    if is_first:
        print("replicas of returns:", len(producer.list_topics("returns").topics["returns"].partitions[0].replicas))
        is_first = False
    producer.produce("shipped", record.value(), partition=record.partition())
