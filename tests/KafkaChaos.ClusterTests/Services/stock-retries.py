"""Copies parcels with librdkafka's stock retries. It waits for its writes, but commits whatever became of them."""
import os

from confluent_kafka import Consumer, Producer

KAFKA = {"bootstrap.servers": os.environ["QUEUE"]}
producer = Producer(KAFKA)
consumer = Consumer({
    **KAFKA,
    "group.id": "shipping",
    "auto.offset.reset": "earliest",
    "enable.auto.commit": False,
    # The default is as long as the retries, so the consumer could leave its group before it commits.
    "max.poll.interval.ms": 900000,
})
consumer.subscribe(["parcels"])
while True:
    parcels = [parcel for parcel in consumer.consume(100, timeout=0.2) if not parcel.error()]
    for parcel in parcels:
        producer.produce("shipped", parcel.value())
    producer.flush()
    if parcels:
        consumer.commit(asynchronous=True)
