import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Commits and aborts transactions across all leaders, once with each coordinator. */
final class TransactionWork {
    private static final String LAST = "last";

    private final KafkaWork work;
    private final TopicPartition input;

    TransactionWork(KafkaWork work) {
        this.work = work;
        input = new TopicPartition(work.round.text("lasting"), 0);
    }

    /** Each item of the order is a transactional id, a group for the offsets, and who coordinates. */
    List<Thread> begin() {
        return work.round.list("transactions").stream().map(item -> item.split(" ", 3))
            .map(words -> work.round.begin("transactions", words[2], part -> run(part, words[0], words[1])))
            .collect(Collectors.toList());
    }

    private void run(Round.Part part, String id, String group) {
        KafkaProducer<String, String> first = connect(id);
        KafkaProducer<String, String> second = connect(id);
        try {
            if (commitAndAbort(part, first, id, group) && takeOver(part, first, second, id)) {
                read(part, id, group);
                resetAndDelete(part, group);
            }
        } finally {
            first.close(Duration.ZERO);
            second.close(Duration.ZERO);
        }
    }

    private KafkaProducer<String, String> connect(String id) {
        return work.producer("transactional.id", id, "transaction.timeout.ms", work.round.text("transactionTimeout"));
    }

    private boolean commitAndAbort(Round.Part part, KafkaProducer<String, String> producer, String id, String group) {
        return part.order("the start of a transactional producer", producer::initTransactions)
            && part.order("the commit of a transaction with offsets", () -> {
                write(producer, id, "committed");
                sendOffset(producer, group, work.round.number());
                producer.commitTransaction();
            })
            && part.order("the abort of a transaction with offsets", () -> {
                write(producer, id, "aborted");
                sendOffset(producer, group, work.round.number() + 1);
                producer.abortTransaction();
            });
    }

    private boolean takeOver(Round.Part part, KafkaProducer<String, String> first, KafkaProducer<String, String> second, String id) {
        return part.order("the start of a producer whose id has an open transaction", () -> {
                write(first, id, "fenced");
                second.initTransactions();
            })
            && part.expectError("the commit of a fenced producer", first::commitTransaction)
            && part.order("the commit of a transaction after an abort", () -> {
                write(second, id, LAST);
                second.commitTransaction();
            });
    }

    private void resetAndDelete(Round.Part part, String group) {
        part.ask("a reset of a group's offset", () -> {
            work.admin.alterConsumerGroupOffsets(group, Collections.singletonMap(input, new OffsetAndMetadata(0))).all().get();
            return GroupWork.describeOffsets(work, group);
        });
        part.order("the deletion of a group", () -> GroupWork.delete(work, group));
    }

    private void write(KafkaProducer<String, String> producer, String id, String value) throws Exception {
        producer.beginTransaction();
        List<Future<?>> sent = new ArrayList<>();
        for (TopicPartition partition : work.partitions) {
            sent.add(producer.send(new ProducerRecord<>(work.topic, partition.partition(), id, value)));
        }

        for (Future<?> acknowledgement : sent) {
            acknowledgement.get();
        }
    }

    // The first way came with 2.5, and Kafka 4 has removed the second.
    @SuppressWarnings("deprecation")
    private void sendOffset(KafkaProducer<String, String> producer, String group, long offset) {
        Map<TopicPartition, OffsetAndMetadata> offsets = Collections.singletonMap(input, new OffsetAndMetadata(offset));
        try {
            producer.sendOffsetsToTransaction(offsets, new ConsumerGroupMetadata(group));
        } catch (NoClassDefFoundError older) {
            producer.sendOffsetsToTransaction(offsets, group);
        }
    }

    private void read(Round.Part part, String id, String group) {
        try (KafkaConsumer<String, String> reader = work.consumer("isolation.level", "read_committed")) {
            part.ask("a committed read", () -> {
                List<ConsumerRecord<String, String>> records = RecordWork.read(work, reader, work.partitions, soFar ->
                    soFar.stream().filter(record -> id.equals(record.key()) && LAST.equals(record.value())).count()
                        >= work.partitions.size());
                return RecordWork.contentOf(work, records, id, ConsumerRecord::value);
            });
        }

        part.ask("the offset from a transaction", () -> GroupWork.describeOffsets(work, group));
    }
}
