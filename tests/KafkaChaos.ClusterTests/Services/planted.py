"""Relays records or HTTP requests to the topic "shipped". BUG plants one of the usual bugs."""
import os
import socket
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer

BUG = os.environ.get("BUG", "none")
KAFKA = {
    "bootstrap.servers": os.environ["QUEUE"],
    "socket.timeout.ms": 5000,
    "reconnect.backoff.max.ms": 1000,
    "topic.metadata.refresh.interval.ms": 2000,
}
producer = Producer({**KAFKA, "message.timeout.ms": 0})
lost_a_broker = threading.Event()


class Requests(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        written = threading.Event()
        body = self.rfile.read(int(self.headers["Content-Length"]))
        producer.produce("shipped", body, key=body, on_delivery=lambda error, _: error or written.set())
        accepted = BUG == "answers-early" or written.wait(None if BUG == "blocks" else 1)
        self.send_response(202 if accepted else 503)
        self.end_headers()


def serve() -> None:
    threading.Thread(target=ThreadingHTTPServer(("", 8080), Requests).serve_forever).start()
    while True:
        producer.poll(1)


def relay() -> None:
    consumer = Consumer({
        **KAFKA,
        "group.id": "shipping-v2",
        "session.timeout.ms": 6000,
        "heartbeat.interval.ms": 1000,
        "auto.commit.interval.ms": 1000,
        "enable.auto.offset.store": BUG == "commits-early",
        "error_cb": lambda error: error.code() == KafkaError._TRANSPORT and lost_a_broker.set(),
    })
    consumer.subscribe(["parcels"])
    while not (BUG == "consumer-dies" and lost_a_broker.is_set()):
        records = [record for record in consumer.consume(1000, 0.2) if not record.error()]
        for record in records:
            producer.produce("shipped", "done", key=str(record.offset()), headers={"cause": record.value()})
        if BUG != "commits-early":
            producer.flush()
            store(consumer, records)
    consumer.close()
    threading.Event().wait()


def store(consumer: Consumer, records: list) -> None:
    try:
        for record in [] if BUG == "commits-stop" and lost_a_broker.is_set() else records:
            consumer.store_offsets(record)
    except KafkaException as error:
        print(error)


print("starting with", os.environ.get("API_TOKEN"))
if "NEIGHBOR" in os.environ:
    print("neighbor:", os.strerror(socket.socket().connect_ex((os.environ["NEIGHBOR"], 5432))))
if BUG == "needs-kafka":
    producer.list_topics(timeout=3)
if os.environ.get("INPUT") == "http":
    serve()
else:
    relay()
