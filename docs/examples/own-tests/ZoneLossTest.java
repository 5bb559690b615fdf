// kafkachaos up -- java -cp "kafka/libs/*" ZoneLossTest.java
import java.net.URI;
import java.net.http.*;
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

public class ZoneLossTest {
    static void post(String path, String json) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(System.getenv("KAFKACHAOS_URL") + "/" + path))
            .header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
        var response = HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) throw new AssertionError(response.body());
    }

    public static void main(String[] args) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"),
            "request.timeout.ms", 5000, "auto.offset.reset", "earliest");
        var topic = "orders-" + UUID.randomUUID();
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (int number = 0; number < 100; number++) {
                if (number == 50) post("steps", "{'power-off': {'zone-of': {'leader-of': '" + topic + "/0'}}}");
                producer.send(new ProducerRecord<>(topic, 0, null, "" + number)).get();
            }
        } finally {
            post("reset", "{}");
        }

        var values = new ArrayList<String>();
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            var partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) consumer.poll(Duration.ofSeconds(1)).forEach(r -> values.add(r.value()));
        }
        if (values.size() != 100) throw new AssertionError(values.size() + " of 100 records");
    }
}
