import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;

/** Writes all kinds of records to each leader, reads them back, and asks for their offsets. */
final class RecordWork {
    private static final String LARGE = String.join("", Collections.nCopies(90_000, "0123456789"));

    private final KafkaWork work;

    RecordWork(KafkaWork work) {
        this.work = work;
    }

    /** Reads from the beginning until the records so far are enough. */
    static List<ConsumerRecord<String, String>> read(
            KafkaWork work, KafkaConsumer<String, String> reader, List<TopicPartition> partitions,
            Predicate<List<ConsumerRecord<String, String>>> isEnough) throws TimeoutException {
        reader.assign(partitions);
        reader.seekToBeginning(partitions);
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        long deadline = System.nanoTime() + work.round.timeoutMilliseconds() * 1_000_000L;
        while (!isEnough.test(records)) {
            if (System.nanoTime() > deadline) {
                throw new TimeoutException("only " + records.size() + " records arrived");
            }

            reader.poll(Duration.ofMillis(50)).forEach(records::add);
        }

        return records;
    }

    /** Says what all partitions have in common. If they differ, it has each version. */
    static String ofAll(Collection<?> ofEach) {
        return ofEach.stream().map(String::valueOf).distinct().sorted().collect(Collectors.joining(" or "));
    }

    void findOffsets(Round.Part part) {
        long now = System.currentTimeMillis();
        List<ProducerRecord<String, String>> batch = new ArrayList<>();
        for (TopicPartition partition : work.partitions) {
            for (long later : new long[] {100, 400, 200}) {
                batch.add(new ProducerRecord<>(work.topic, partition.partition(), now + later, "time", "value"));
            }
        }

        if (!part.order("a write of records with timestamps", () -> write(batch))) {
            return;
        }

        try (KafkaConsumer<String, String> reader = work.consumer()) {
            part.ask("the offset for a time", () -> ofAll(reader.offsetsForTimes(forAll(now + 300)).values().stream()
                .map(found -> found == null ? "none" : found.offset()).collect(Collectors.toList())));
            part.ask("the offset of the highest timestamp", () -> ofAll(
                work.admin.listOffsets(forAll(OffsetSpec.maxTimestamp())).all().get().values().stream()
                    .map(found -> found.offset()).collect(Collectors.toList())));
            part.ask("the latest offset", () -> ofAll(reader.endOffsets(work.partitions).values()));
            Round.Action deletion = () -> work.admin.deleteRecords(forAll(RecordsToDelete.beforeOffset(1))).all().get();
            if (part.order("the deletion of records", deletion)) {
                part.ask("the earliest offset", () -> ofAll(reader.beginningOffsets(work.partitions).values()));
            }
        }
    }

    void writeAndRead(Round.Part part) {
        Map<String, Boolean> written = new LinkedHashMap<>();
        for (String kind : work.round.list("records")) {
            Round.Action write = kind.equals("large")
                ? () -> write(batchOf(kind, LARGE))
                : () -> write(batchOf(kind, LARGE.substring(0, 200), "", null), kind);
            written.put(kind, part.order("a write of " + kind + " records", write));
        }

        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        if (part.order("a read to the end", () -> records.addAll(readToTheEnd()))) {
            written.keySet().stream().filter(written::get).forEach(kind -> part.ask(
                "a read of " + kind + " records", () -> contentOf(work, records, kind, RecordWork::describe)));
        }
    }

    /** What the partitions have under a key. */
    static String contentOf(
            KafkaWork work, List<ConsumerRecord<String, String>> records, String key,
            Function<ConsumerRecord<String, String>, String> describe) {
        return ofAll(work.partitions.stream()
            .map(partition -> records.stream()
                .filter(record -> record.partition() == partition.partition() && key.equals(record.key()))
                .map(describe)
                .collect(Collectors.toList()))
            .collect(Collectors.toList()));
    }

    private static String describe(ConsumerRecord<String, String> record) {
        String value = record.value();
        StringBuilder text = new StringBuilder(value == null ? "a tombstone"
            : value.length() + " bytes" + (LARGE.startsWith(value) ? "" : " that nobody wrote"));
        for (Header header : record.headers()) {
            text.append(' ').append(header.key()).append('=');
            text.append(header.value() == null ? null : new String(header.value(), StandardCharsets.UTF_8));
        }

        return text.toString();
    }

    private List<ConsumerRecord<String, String>> readToTheEnd() throws TimeoutException {
        try (KafkaConsumer<String, String> reader = work.consumer()) {
            Map<TopicPartition, Long> ends = reader.endOffsets(work.partitions);
            return read(work, reader, work.partitions,
                soFar -> work.partitions.stream().allMatch(partition -> reader.position(partition) >= ends.get(partition)));
        }
    }

    private List<ProducerRecord<String, String>> batchOf(String key, String... values) {
        List<ProducerRecord<String, String>> batch = new ArrayList<>();
        for (TopicPartition partition : work.partitions) {
            Arrays.stream(values).forEach(value -> batch.add(new ProducerRecord<>(work.topic, partition.partition(), key, value)));
            batch.get(batch.size() - 1).headers().add("trace", "id".getBytes(StandardCharsets.UTF_8)).add("trace", null);
        }

        return batch;
    }

    private void write(List<ProducerRecord<String, String>> batch) throws Exception {
        write(batch, "uncompressed");
    }

    // Only the flush sends them, so that the records of a partition are one batch.
    private void write(List<ProducerRecord<String, String>> batch, String codec) throws Exception {
        String type = codec.equals("uncompressed") ? "none" : codec;
        try (KafkaProducer<String, String> producer = work.producer("compression.type", type, "linger.ms", "5000")) {
            List<Future<?>> sent = batch.stream().map(producer::send).collect(Collectors.toList());
            producer.flush();
            for (Future<?> acknowledgement : sent) {
                acknowledgement.get();
            }
        }
    }

    private <T> Map<TopicPartition, T> forAll(T value) {
        return work.partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> value));
    }
}
