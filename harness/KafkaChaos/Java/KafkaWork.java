import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AdminClient;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * What a team does with Kafka's Java client and its tools. It runs on every release from 2.2 on, so it uses nothing that
 * Kafka 4 has removed. What an older client lacks counts as refused.
 */
public final class KafkaWork {
    final Round round;
    final List<Integer> brokers;

    /** The broker that was started first, and the last. */
    final List<Integer> leaders;

    /** It is new in each round, and each of the leaders has one partition. */
    final String topic;
    final List<TopicPartition> partitions = new ArrayList<>();

    AdminClient admin;

    private final Properties common = new Properties();

    private KafkaWork(Round round, Properties login) {
        this.round = round;
        brokers = round.list("brokers").stream().map(Integer::valueOf).collect(Collectors.toList());
        leaders = round.list("leaders").stream().map(Integer::valueOf).collect(Collectors.toList());
        topic = "kafkachaos-work-java-" + round.number();
        leaders.forEach(broker -> partitions.add(new TopicPartition(topic, partitions.size())));
        common.putAll(login);
        common.put("bootstrap.servers", round.text("bootstrap"));
        common.put("request.timeout.ms", round.text("timeout"));
        common.put("default.api.timeout.ms", round.text("timeout"));
    }

    public static void main(String[] arguments) throws IOException {
        Properties login = new Properties();
        try (InputStream file = new FileInputStream(arguments[0])) {
            login.load(file);
        }

        Round.serve(round -> round.run("topics", "", new KafkaWork(round, login)::run));
    }

    AdminClient connect() {
        return AdminClient.create(common);
    }

    KafkaProducer<String, String> producer(String... settings) {
        Properties all = with(settings);
        all.put("acks", "all");
        all.put("max.block.ms", round.text("timeout"));
        all.put("request.timeout.ms", String.valueOf(round.timeoutMilliseconds() / 2));
        all.put("delivery.timeout.ms", round.text("timeout"));
        all.put("max.in.flight.requests.per.connection", "1");
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(String... settings) {
        Properties all = with(settings);
        all.put("enable.auto.commit", "false");
        all.put("allow.auto.create.topics", "false");
        all.putIfAbsent("auto.offset.reset", "earliest");
        all.put("fetch.max.wait.ms", "50");
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    /** Creates a topic, and waits until every leader answers for it. A producer would create it by asking too early. */
    void create(String name, List<List<Integer>> replicas) throws Exception {
        Map<Integer, List<Integer>> assignment = new HashMap<>();
        replicas.forEach(ofPartition -> assignment.put(assignment.size(), ofPartition));
        Map<String, String> settings = new HashMap<>();
        round.list("settings").forEach(setting -> settings.put(setting.split("=")[0], setting.split("=")[1]));
        admin.createTopics(Collections.singleton(new NewTopic(name, assignment).configs(settings))).all().get();
        try (KafkaConsumer<String, String> reader = consumer()) {
            reader.endOffsets(
                assignment.keySet().stream().map(number -> new TopicPartition(name, number)).collect(Collectors.toList()));
        }
    }

    /** The partitions of a topic, as a broker knows them now. */
    static List<PartitionInfo> describe(KafkaConsumer<String, String> reader, String name) {
        return reader.listTopics().getOrDefault(name, Collections.<PartitionInfo>emptyList());
    }

    private void run(Round.Part part) throws Exception {
        admin = connect();

        // A client sends a broker one request at a time, so the many changes would hold up the topics.
        AdminClient ofChanges = connect();
        try {
            List<Thread> parts = new ArrayList<>(new AdminWork(this, ofChanges).begin());
            parts.addAll(new GroupWork(this).begin());
            parts.add(round.begin("reassignments", "", new ReassignmentWork(this)::run));
            useNewTopic(part);
            Round.finish(parts);
        } finally {
            admin.close(Duration.ZERO);
            ofChanges.close(Duration.ZERO);
        }
    }

    private void useNewTopic(Round.Part part) throws InterruptedException {
        List<List<Integer>> replicas = new ArrayList<>();
        for (int leader = 0; leader < leaders.size(); leader++) {
            replicas.add(new ArrayList<>(brokers));
            Collections.rotate(replicas.get(leader), -leader);
        }

        if (!part.order("the creation of a topic", () -> create(topic, replicas))) {
            return;
        }

        // The offsets by time need the beginning of each log for themselves.
        RecordWork records = new RecordWork(this);
        round.run("offsets by time", "", records::findOffsets);
        List<Thread> parts = new ArrayList<>(new TransactionWork(this).begin());
        round.run("records", "", records::writeAndRead);
        Round.finish(parts);
        new TopicWork(this).run(part);
    }

    private Properties with(String... settings) {
        Properties all = new Properties();
        all.putAll(common);
        for (int index = 0; index < settings.length; index += 2) {
            all.put(settings[index], settings[index + 1]);
        }

        return all;
    }
}
