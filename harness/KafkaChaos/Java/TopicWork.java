import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** Looks at a topic that has records as an operator does, makes everyday mistakes with it, grows it, and deletes it. */
final class TopicWork {
    // Of all rounds so far. A broker drops the records of a producer that has got the id of an earlier one.
    private static final Set<Long> PRODUCER_IDS = new HashSet<>();

    private final KafkaWork work;
    private final String topic;

    TopicWork(KafkaWork work) {
        this.work = work;
        topic = work.topic;
    }

    void run(Round.Part part) {
        part.ask("the ids of new producers", this::describeProducers);
        part.ask("the size of a replica", this::describeSizes);
        makeMistakes(part);
        grow(part);
        if (part.order("the deletion of a topic", () -> work.admin.deleteTopics(Collections.singleton(topic)).all().get())) {
            part.await("a deleted topic", "gone", () -> work.admin.listTopics().names().get().contains(topic) ? "there" : "gone");
        }
    }

    // A transactional producer keeps its id, but has the epoch 0 only once.
    private String describeProducers() throws Exception {
        Set<Long> ids = work.admin.describeProducers(work.partitions).all().get().values().stream()
            .flatMap(partition -> partition.activeProducers().stream())
            .filter(producer -> producer.producerEpoch() == 0)
            .map(producer -> producer.producerId())
            .collect(Collectors.toSet());
        boolean areNew = Collections.disjoint(ids, PRODUCER_IDS);
        PRODUCER_IDS.addAll(ids);
        return ids.isEmpty() ? "none" : areNew ? "never used before" : "those of earlier producers";
    }

    private String describeSizes() throws Exception {
        return RecordWork.ofAll(work.admin.describeLogDirs(work.leaders).allDescriptions().get().values().stream()
            .flatMap(folders -> folders.values().stream())
            .flatMap(folder -> folder.replicaInfos().entrySet().stream())
            .filter(replica -> work.partitions.contains(replica.getKey()))
            .map(replica -> replica.getValue().size() > 0 ? "above 0" : "0")
            .collect(Collectors.toList()));
    }

    // Scripts and applications decide by these errors what to do next.
    private void makeMistakes(Round.Part part) {
        String other = topic + "-wrong";
        part.expectError("a topic that exists already", () -> create(new NewTopic(topic, 1, (short) 1)));
        part.expectError("a topic with more replicas than brokers", () -> create(new NewTopic(other, 1, (short) 999)));
        part.expectError("a topic with an unknown setting", () ->
            create(new NewTopic(other, 1, (short) 1).configs(Collections.singletonMap("retention", "1"))));
        part.expectError("no more partitions than before", () -> increase(NewPartitions.increaseTo(work.partitions.size())));
        part.expectError("a read beyond the end", this::readBeyondTheEnd);
    }

    private void create(NewTopic wanted) throws Exception {
        work.admin.createTopics(Collections.singleton(wanted)).all().get();
    }

    private void increase(NewPartitions wanted) throws Exception {
        work.admin.createPartitions(Collections.singletonMap(topic, wanted)).all().get();
    }

    private void readBeyondTheEnd() throws TimeoutException {
        TopicPartition partition = work.partitions.get(work.partitions.size() - 1);
        try (KafkaConsumer<String, String> reader = work.consumer("auto.offset.reset", "none")) {
            reader.assign(Collections.singleton(partition));
            reader.seek(partition, 1_000_000);
            if (reader.poll(Duration.ofMillis(work.round.timeoutMilliseconds())).isEmpty()) {
                throw new TimeoutException("the fetch got no answer");
            }
        }
    }

    // Kafka's own choice of replicas could include a broker that has just died.
    private void grow(Round.Part part) {
        int before = work.partitions.size();
        NewPartitions more = NewPartitions.increaseTo(before + 1, Collections.singletonList(work.brokers));
        if (part.order("more partitions", () -> increase(more))) {
            try (KafkaConsumer<String, String> reader = work.consumer()) {
                part.await("the added partitions", 1, () -> KafkaWork.describe(reader, topic).size() - before);
            }
        }
    }
}
