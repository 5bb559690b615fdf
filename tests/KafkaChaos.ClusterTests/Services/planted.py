"""Relays records or HTTP requests to the topic "shipped", or to a database. BUG plants one of the usual bugs."""
import itertools
import json
import os
import socket
import threading
import time
import zlib
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pg8000
from confluent_kafka import OFFSET_END, Consumer, KafkaError, KafkaException, Producer, TopicPartition

BUG = os.environ.get("BUG", "none")
PARTITION_BY = os.environ.get("PARTITION_BY", "id")
DATABASE_HOST = os.environ.get("DATABASE_HOST")
DATABASE_PORT = int(os.environ.get("DATABASE_PORT", 5432))
HTTP_PORT = int(os.environ.get("HTTP_PORT", 8080))
SECONDS_PER_INPUT = float(os.environ.get("SECONDS_PER_INPUT", 0))
COMMIT_SECONDS = float(os.environ.get("COMMIT_SECONDS", 1))
COMMIT_RECORDS = int(os.environ.get("COMMIT_RECORDS", 0))
WAITS = os.environ.get("WAITS") == "True"
FILTERS = os.environ.get("FILTERS") == "True"
RECORDS = int(os.environ.get("RECORDS", 1))
GIVES_UP_SECONDS = int(os.environ.get("GIVES_UP_SECONDS", 0))
READS = os.environ.get("READS", "parcels")
WRITES = os.environ.get("WRITES", "shipped")
STEPS = ["done", "billed", "sent"]
KAFKA = {
    "bootstrap.servers": os.environ["QUEUE"],
    "socket.timeout.ms": 5000,
    "reconnect.backoff.max.ms": 1000,
    "topic.metadata.refresh.interval.ms": 2000,
}
STARTED = time.monotonic()
producer = Producer({**KAFKA, "message.timeout.ms": GIVES_UP_SECONDS * 1000})
lost_a_broker = threading.Event()
one_at_a_time = threading.Lock()
stored = itertools.count(1)


def work() -> None:
    with one_at_a_time:
        time.sleep(SECONDS_PER_INPUT)


def key_of(parcel: bytes) -> bytes | None:
    return {"none": None, "constant": b"warehouse", "id": parcel}[PARTITION_BY]


class Requests(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        if BUG == "listens-early" and time.monotonic() - STARTED < 3:
            print("TypeError: there is no producer yet\n    at ship (planted.py)\n\nPlanted v1", flush=True)
            os._exit(7)

        written = threading.Event()
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if not DATABASE_HOST:
            work()
        topic = "parcels" if DATABASE_HOST else "shipped"
        producer.produce(topic, body, key=key_of(body), on_delivery=lambda error, _: error or written.set())
        accepted = BUG == "answers-early" or written.wait(None if BUG == "blocks" else 1)
        self.send_response(202 if accepted else 503)
        self.end_headers()


def await_replies() -> None:
    # This creates the topic, without which the consumer would join no group.
    while not producer.list_topics("replies").topics["replies"].partitions:
        pass
    consumer = Consumer({**KAFKA, "group.id": "replies"})
    consumer.subscribe(["replies"])
    while True:
        consumer.poll(1)


def serve() -> None:
    threading.Thread(target=ThreadingHTTPServer((os.environ.get("HTTP_HOST", ""), HTTP_PORT), Requests).serve_forever).start()
    while True:
        producer.poll(1)


def require_delivery(error, _) -> None:
    if error:
        print("could not write:", error, flush=True)
        if BUG != "skips":
            os._exit(5)


def write(parcel: bytes, step: int = 0) -> None:
    value = STEPS[step] if WRITES == "shipped" else parcel
    producer.produce(WRITES, value, key=key_of(parcel), headers={"cause": parcel}, on_delivery=require_delivery)
    if WAITS:
        producer.flush()


def to_topic(parcel: bytes) -> None:
    write(parcel)
    for step in range(1, RECORDS):
        if BUG == "finishes-later":
            threading.Timer(2, write, [parcel, step]).start()
        elif BUG != "remembers-early":
            write(parcel, step)


def bill_once(parcels: list[bytes]) -> None:
    """Notes each parcel as billed before it writes the bill. After a restart, it repeats only the first record."""
    producer.flush()
    with open("/tmp/billed", "a+b") as billed:
        billed.seek(0)
        known = set(billed.read().splitlines())
        billed.writelines(parcel + b"\n" for parcel in parcels)
    time.sleep(2 if parcels else 0)
    for parcel in set(parcels) - known:
        write(parcel, 1)


def to_database_or_nowhere():
    """Skips a parcel that it can't insert, and connects anew for the next one."""
    insert = to_database()

    def ship(parcel: bytes) -> None:
        nonlocal insert
        try:
            insert = insert or to_database()
            insert(parcel)
        except Exception as error:
            print("could not write:", error, flush=True)
            insert = None

    return ship


def to_database():
    database = pg8000.connect(user="postgres", host=DATABASE_HOST, port=DATABASE_PORT)
    database.autocommit = True
    cursor = database.cursor()
    cursor.execute("CREATE TABLE IF NOT EXISTS shipped (id text PRIMARY KEY)")
    insert = "INSERT INTO shipped VALUES (%s) ON CONFLICT DO NOTHING"
    return lambda parcel: cursor.execute(insert, (json.loads(parcel)["id"],))


def join() -> Consumer:
    consumer = Consumer({
        **KAFKA,
        "group.id": os.environ.get("GROUP", "shipping-v2"),
        "session.timeout.ms": 6000,
        "heartbeat.interval.ms": 1000,
        "allow.auto.create.topics": True,
        "auto.commit.interval.ms": int(COMMIT_SECONDS * 1000),
        "enable.auto.commit": COMMIT_SECONDS > 0 and not COMMIT_RECORDS,
        "enable.auto.offset.store": BUG == "commits-early",
        "error_cb": lambda error: error.code() == KafkaError._TRANSPORT and lost_a_broker.set(),
    })
    if COMMIT_SECONDS > 0:
        consumer.subscribe([READS])
    else:
        partitions = consumer.list_topics("parcels").topics["parcels"].partitions
        consumer.assign([TopicPartition("parcels", number, OFFSET_END) for number in partitions])
    return consumer


def relay() -> None:
    ship = to_topic if WRITES else print
    if DATABASE_HOST:
        ship = to_database_or_nowhere() if BUG == "skips" else to_database()
    consumer = join()
    batch = 5 if SECONDS_PER_INPUT else 1000
    if WAITS:
        batch = 1
    while not (BUG == "consumer-dies" and lost_a_broker.is_set()):
        if BUG == "needs-every-broker" and lost_a_broker.is_set():
            await_every_broker()
        records = [record for record in consumer.consume(batch, 0.2) if not record.error()]
        for record in records:
            work()
            if not FILTERS or zlib.crc32(record.value()) % 50:
                ship(record.value())
        if BUG == "remembers-early":
            bill_once([record.value() for record in records])
        if BUG != "commits-early":
            producer.flush(0 if DATABASE_HOST else -1)
            store(consumer, records)
    consumer.close()
    threading.Event().wait()


def await_every_broker() -> None:
    """Waits as a health check does that wants all brokers."""
    for host, port in BROKERS:
        while True:
            try:
                socket.create_connection((host, port), 1).close()
                break
            except OSError:
                time.sleep(0.2)
    lost_a_broker.clear()


def store(consumer: Consumer, records: list) -> None:
    try:
        for record in [] if BUG in ("commits-stop", "commits-pause") and lost_a_broker.is_set() else records:
            consumer.store_offsets(record)
            if COMMIT_RECORDS and next(stored) % COMMIT_RECORDS == 0:
                consumer.commit(asynchronous=False)
    except KafkaException as error:
        print(error)


print("starting with", os.environ.get("API_TOKEN"))
if "NEIGHBOR" in os.environ:
    print("neighbor:", os.strerror(socket.socket().connect_ex((os.environ["NEIGHBOR"], 5432))))
if BUG in ("needs-every-broker", "commits-pause"):
    BROKERS = [(broker.host, broker.port) for broker in producer.list_topics().brokers.values()]
if BUG == "commits-pause":
    threading.Thread(target=lambda: lost_a_broker.wait() and await_every_broker()).start()
if BUG == "needs-kafka":
    producer.list_topics(timeout=3)
if os.environ.get("INPUT") != "http":
    relay()
else:
    if DATABASE_HOST:
        threading.Thread(target=relay).start()
    if "AWAITS_REPLIES" in os.environ:
        threading.Thread(target=await_replies).start()
    serve()
