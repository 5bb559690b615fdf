import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/** Has a group join, commit and rebalance at each coordinator. Its topic lasts for the run, and has two partitions. */
final class GroupWork {
    private final KafkaWork work;

    GroupWork(KafkaWork work) {
        this.work = work;
    }

    /** Each round commits its number. */
    static String describeOffsets(KafkaWork work, String group) throws Exception {
        return RecordWork.ofAll(work.admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().values().stream()
            .map(committed -> committed.offset() == work.round.number() ? "as committed" : "offset " + committed.offset())
            .collect(Collectors.toList()));
    }

    /** Each item of the order is a group, and who coordinates it. */
    List<Thread> begin() {
        return work.round.list("groups").stream().map(item -> item.split(" ", 2))
            .map(words -> work.round.begin("groups", words[1], part -> run(part, words[0])))
            .collect(Collectors.toList());
    }

    private void run(Round.Part part, String group) {
        try (KafkaConsumer<String, String> first = classicMember(group); KafkaConsumer<String, String> second = classicMember(group)) {
            boolean isShared = part.await("the partitions of a group's first member", "[2]", () -> poll(first))
                && part.order("the commit of a group's member", () -> commit(first, 0))
                && part.await("the partitions after a rebalance", "[1, 1]", () -> poll(first, second))
                && part.order("the commits after a rebalance", () -> {
                    commit(first, work.round.number());
                    commit(second, work.round.number());
                });
            if (!isShared) {
                return;
            }

            part.ask("the description of a group", () -> describeMembers(group));
            part.expectError("the deletion of a group with members", () -> delete(work, group));
        }

        // An empty group may change its protocol. The next round changes it back.
        if (Boolean.parseBoolean(work.round.text("consumerProtocol"))) {
            try (KafkaConsumer<String, String> member = member("group.id", group, "group.protocol", "consumer")) {
                if (part.await("the partitions of a member with the consumer protocol", "[2]", () -> poll(member))) {
                    part.order("a commit with the consumer protocol", () -> commit(member, work.round.number()));
                }
            }
        }

        part.ask("the offsets of a group", () -> describeOffsets(work, group));
        part.ask("the description of a group that all have left", () -> describeMembers(group));
        part.ask("the list of groups", () -> work.admin.listConsumerGroups().all().get().stream()
            .anyMatch(listed -> listed.groupId().equals(group)) ? "has the group" : "lacks the group");
    }

    static void delete(KafkaWork work, String group) throws Exception {
        work.admin.deleteConsumerGroups(Collections.singleton(group)).all().get();
    }

    private String describeMembers(String group) throws Exception {
        return "members with " + work.admin.describeConsumerGroups(Collections.singleton(group)).all().get().get(group)
            .members().stream()
            .map(member -> member.assignment().topicPartitions().size())
            .collect(Collectors.toList()) + " partitions";
    }

    private KafkaConsumer<String, String> classicMember(String group) {
        return member("group.id", group, "heartbeat.interval.ms", "100", "session.timeout.ms", work.round.text("session"));
    }

    private KafkaConsumer<String, String> member(String... settings) {
        KafkaConsumer<String, String> member = work.consumer(settings);
        member.subscribe(Collections.singleton(work.round.text("lasting")));
        return member;
    }

    /** Tells how many partitions each member has. */
    @SafeVarargs
    @SuppressWarnings("varargs")
    private static String poll(KafkaConsumer<String, String>... members) {
        Arrays.stream(members).forEach(member -> member.poll(Duration.ofMillis(10)));
        return Arrays.stream(members).map(member -> member.assignment().size()).collect(Collectors.toList()).toString();
    }

    private static void commit(KafkaConsumer<String, String> member, long offset) {
        member.commitSync(member.assignment().stream()
            .collect(Collectors.toMap(partition -> partition, partition -> new OffsetAndMetadata(offset))));
    }
}
