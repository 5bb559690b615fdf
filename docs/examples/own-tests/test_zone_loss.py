# pip install kafka-python
# kafkachaos up -- python3 test_zone_loss.py
import json, os, unittest, urllib.request, uuid
from kafka import KafkaConsumer, KafkaProducer
from kafka.errors import KafkaTimeoutError

SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def post(path, body):
    url = f"{os.environ['KAFKACHAOS_URL']}/{path}"
    request = urllib.request.Request(url, json.dumps(body).encode(), {"Content-Type": "application/json"})
    urllib.request.urlopen(request).close()


def send(producer, topic, value, tries=5):
    try:
        producer.send(topic, value, partition=0).get(timeout=120)
    except KafkaTimeoutError:
        # kafka-python may ask the dead broker for the new leader. It then gives the record up, despite its retries.
        if tries == 1:
            raise
        send(producer, topic, value, tries - 1)


class ZoneLossTest(unittest.TestCase):
    def test_every_record_survives(self):
        self.addCleanup(post, "reset", {})
        topic = f"orders-{uuid.uuid4()}"
        producer = KafkaProducer(bootstrap_servers=SERVERS, acks="all", retries=100, request_timeout_ms=15000)
        for number in range(100):
            if number == 50:
                post("steps", {"power-off": {"zone-of": {"leader-of": f"{topic}/0"}}})
            send(producer, topic, b"%d" % number)
        post("reset", {})

        consumer = KafkaConsumer(topic, bootstrap_servers=SERVERS, auto_offset_reset="earliest", consumer_timeout_ms=5000)
        self.assertEqual(len({record.value for record in consumer}), 100)


if __name__ == "__main__":
    unittest.main()
