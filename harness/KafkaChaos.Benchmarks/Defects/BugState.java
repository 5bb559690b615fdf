package planted;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** What the patches of RealBugs remember inside a node, mostly to tell whether a bug has made a difference. */
public final class BugState {
    /** Whether the latest difference that a ZooKeeper follower began to get has any transactions. */
    public static volatile boolean claimsMissingWrites;

    /** Whether a ZooKeeper server has its leader's snapshot only in memory. */
    public static volatile boolean hasUnsavedSnapshot;

    /** The ZooKeeper server in which a critical thread has failed. */
    public static volatile Object failedServer;

    /** The zxid of the latest transaction that a ZooKeeper server left out of its cache of commits, or -1. */
    public static volatile long lastUncachedZxid = -1;

    /** The partitions in which a Kafka follower has just kept records that its leader doesn't have. */
    public static final Set<Object> undertruncatedPartitions = ConcurrentHashMap.newKeySet();

    private static final Map<Object, Set<Integer>> DIVERGED_FOLLOWERS = new ConcurrentHashMap<>();
    private static final ThreadLocal<Boolean> SKIPS_SYNC = ThreadLocal.withInitial(() -> false);

    private BugState() {
    }

    /** The brokers whose latest fetch from a Kafka leader was for a diverged log. */
    public static Set<Integer> divergedFollowersOf(Object partition) {
        return DIVERGED_FOLLOWERS.computeIfAbsent(partition, key -> ConcurrentHashMap.newKeySet());
    }

    public static void noteFetch(Object partition, int follower, boolean hasDiverged) {
        if (hasDiverged) {
            divergedFollowersOf(partition).add(follower);
        } else {
            divergedFollowersOf(partition).remove(follower);
        }
    }

    public static void runWithoutSync(Runnable write) {
        SKIPS_SYNC.set(true);
        try {
            write.run();
        } finally {
            SKIPS_SYNC.set(false);
        }
    }

    public static boolean skipsSync() {
        return SKIPS_SYNC.get();
    }

    /** A sound one has a version, a count, and that many lines. It is empty only until the log's first record. */
    public static boolean isDamagedEpochFile(Path file) throws IOException {
        if (!file.endsWith("leader-epoch-checkpoint")) {
            return false;
        }

        List<String> lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        if (lines.isEmpty()) {
            return file.getParent().toFile().listFiles(BugState::hasRecords).length > 0;
        }

        return lines.size() < 2 || !lines.get(1).equals(String.valueOf(lines.size() - 2));
    }

    private static boolean hasRecords(File file) {
        return file.getName().endsWith(".log") && file.length() > 0;
    }
}
