"""Reads orders, gives each an invoice number in the database, and publishes the invoice."""
import json
import os

import pg8000
from confluent_kafka import Consumer, KafkaException, Producer

FIXED = os.environ["FIXED"] == "true"
KAFKA = {
    "bootstrap.servers": os.environ["KAFKA_BROKERS"],
    "socket.timeout.ms": 10000,
    "reconnect.backoff.max.ms": 1000,
    "topic.metadata.refresh.interval.ms": 5000,
}

database = pg8000.connect(user="postgres", host=os.environ["DATABASE_HOST"], password=os.environ["DATABASE_PASSWORD"])
database.autocommit = True
cursor = database.cursor()
cursor.execute("CREATE TABLE IF NOT EXISTS invoices (number serial, order_id text PRIMARY KEY)")

producer = Producer({**KAFKA, "acks": "all", "message.timeout.ms": 0})
consumer = Consumer({
    **KAFKA,
    "group.id": "billing",
    "auto.offset.reset": "earliest",
    "session.timeout.ms": 10000,
    # The bug: by default, an order counts as done as soon as it is read.
    "enable.auto.offset.store": not FIXED,
})


def invoice_for(order_id: str) -> str:
    cursor.execute("INSERT INTO invoices (order_id) VALUES (%s) ON CONFLICT DO NOTHING", (order_id,))
    cursor.execute("SELECT number FROM invoices WHERE order_id = %s", (order_id,))
    return json.dumps({"order": order_id, "number": cursor.fetchone()[0]})


def require_delivery(error, _invoice) -> None:
    if error:
        raise KafkaException(error)


consumer.subscribe(["orders"])
while True:
    orders = [order for order in consumer.consume(100, timeout=0.2) if not order.error()]
    for order in orders:
        invoice = invoice_for(json.loads(order.value())["id"])
        producer.produce("invoices", invoice, key=order.key(), on_delivery=require_delivery)
    producer.poll(0)

    if FIXED:
        # The fix: an order is done only when Kafka has acknowledged its invoice.
        producer.flush()
        try:
            for order in orders:
                consumer.store_offsets(order)
        except KafkaException as error:
            print(f"The partition's next owner will read these orders again: {error}")
