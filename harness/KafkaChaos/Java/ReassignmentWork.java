import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AdminClient;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * Moves a partition to the broker that was started last, adds its old replica again, and elects that one. The topic stays,
 * so that later snapshots and restarts have a partition which this release has reassigned.
 */
final class ReassignmentWork {
    private final KafkaWork work;
    private final TopicPartition partition;
    private final int source;
    private final int target;

    ReassignmentWork(KafkaWork work) {
        this.work = work;
        partition = new TopicPartition("kafkachaos-work-moved-" + work.round.number(), 0);
        source = work.leaders.get(0);
        target = work.leaders.get(work.leaders.size() - 1);
    }

    void run(Round.Part part) {
        if (source == target) {
            part.skip("only one broker runs");
        } else if (part.order("the creation of a topic with one replica", this::create)) {
            try (KafkaConsumer<String, String> reader = work.consumer()) {
                move(part, reader);
            }
        }
    }

    private void create() throws Exception {
        work.create(partition.topic(), Collections.singletonList(Collections.singletonList(source)));
        try (KafkaProducer<String, String> producer = work.producer()) {
            producer.send(new ProducerRecord<>(partition.topic(), "key", "moved")).get();
        }
    }

    private void move(Round.Part part, KafkaConsumer<String, String> reader) {
        boolean isMoved = part.order("a reassignment to another broker", () -> reassign(target))
            && part.await("the moved replica", "new leads [new], 1 in sync", () -> describe(reader))
            && part.order("a reassignment that adds a replica", () -> reassign(source, target))
            && part.await("the added replica", "new leads [old, new], 2 in sync", () -> describe(reader))
            && part.await("the reassignments in progress", 0, () ->
                work.admin.listPartitionReassignments(Collections.singleton(partition)).reassignments().get().size())
            && elect(part, reader);
        if (isMoved) {
            List<TopicPartition> moved = Collections.singletonList(partition);
            part.ask("a read of the moved record", () ->
                RecordWork.read(work, reader, moved, soFar -> !soFar.isEmpty()).get(0).value());
        }
    }

    // A controller on ZooKeeper may answer long after the election, and other requests would wait behind that answer.
    private boolean elect(Round.Part part, KafkaConsumer<String, String> reader) {
        AdminClient own = work.connect();
        try {
            Future<?> answer = own.electLeaders(ElectionType.PREFERRED, Collections.singleton(partition)).partitions();
            return part.await("a preferred election", "old leads [old, new], 2 in sync", () -> {
                if (answer.isDone()) {
                    answer.get();
                }

                return describe(reader);
            });
        } finally {
            own.close(Duration.ZERO);
        }
    }

    private void reassign(Integer... replicas) throws Exception {
        Optional<NewPartitionReassignment> wanted = Optional.of(new NewPartitionReassignment(Arrays.asList(replicas)));
        work.admin.alterPartitionReassignments(Collections.singletonMap(partition, wanted)).all().get();
    }

    private String describe(KafkaConsumer<String, String> reader) {
        return KafkaWork.describe(reader, partition.topic()).stream()
            .map(seen -> roleOf(seen.leader()) + " leads "
                + Arrays.stream(seen.replicas()).map(this::roleOf).collect(Collectors.toList())
                + ", " + seen.inSyncReplicas().length + " in sync")
            .findAny()
            .orElse("no such topic");
    }

    private String roleOf(Node broker) {
        return broker == null ? "nobody" : broker.id() == target ? "new" : broker.id() == source ? "old" : "another";
    }
}
