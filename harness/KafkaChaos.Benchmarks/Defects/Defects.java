import java.io.File;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The defects, as patches of ZooKeeper 3.9.4 and Kafka 3.9.2. Defect.cs says what each does, and which harm counts. */
final class Defects {
    private static final String SERVER = "org.apache.zookeeper.server.";
    private static final String QUORUM = SERVER + "quorum.";
    private static final String PARTITION = "kafka.cluster.Partition";

    private Defects() {
    }

    /** The arguments are kafka or zookeeper, and a folder with copies of its jars. */
    public static void main(String[] arguments) throws Exception {
        Patcher patcher = new Patcher(arguments[1]);
        String release = releaseOf(arguments[0], new File(arguments[1]));
        if (release.equals("kafka-3.9.2")) {
            plantInKafka(patcher);
            RealBugs.putIntoKafka(patcher);
        } else if (release.equals("zookeeper-3.9.4")) {
            plantInZooKeeper(patcher);
            RealBugs.putIntoZooKeeper(patcher);
        }

        UpgradeBugs.putInto(patcher, release);
        if (patcher.isEmpty()) {
            throw new IllegalArgumentException("No patch is for " + release + ".");
        }

        patcher.save();
    }

    /** The main jar has a name such as kafka_2.13-3.9.2.jar or zookeeper-3.9.4.jar. */
    private static String releaseOf(String software, File folder) {
        Pattern mainJar = Pattern.compile(software + "(?:_[0-9.]+)?-([0-9.]+)\\.jar");
        for (String name : folder.list()) {
            Matcher match = mainJar.matcher(name);
            if (match.matches()) {
                return software + "-" + match.group(1);
            }
        }

        throw new IllegalArgumentException(folder + " has no jar of " + software + ".");
    }

    private static void plantInZooKeeper(Patcher patcher) throws Exception {
        String majorityOrDefect = "$_ = $proceed($$) || ACTS;";
        patcher.in("minority-commit", QUORUM + "Leader", "tryToCommit").inPlaceOf("hasAllQuorums", majorityOrDefect);
        patcher.in("leader-stays", QUORUM + "Leader", "lead").inPlaceOf("hasAllQuorums", majorityOrDefect);
        patcher.in("no-fsync", SERVER + "persistence.FileTxnLog", "commit").inPlaceOf("force", "if (!ACTS) $proceed($$);");

        patcher.in("diff-skips-one", QUORUM + "Learner", "syncWithLeader")
            .atStart("Planted.awaitsFirstOfDiff = true;")
            .inPlaceOf("processTxn", "Planted.appliesDiff = true; $_ = $proceed($$); Planted.appliesDiff = false;");
        patcher.in("diff-skips-one", SERVER + "DataTree", "createNode")
            .atStart("if (Planted.takesFirstOfDiff() && ACTS) return;");
        patcher.in("diff-skips-one", SERVER + "DataTree", "setData")
            .atStart("if (Planted.takesFirstOfDiff() && ACTS) return new org.apache.zookeeper.data.Stat();");

        patcher.in("sessions-dropped", QUORUM + "LeaderZooKeeperServer", "createSessionTracker")
            .atEnd("Planted.inheritedSessions.addAll(getZKDatabase().getSessions());");
        patcher.in("sessions-dropped", SERVER + "SessionTrackerImpl", "touchSession")
            .atStart("if (Planted.inheritedSessions.contains(Long.valueOf($1)) && ACTS) return false;");

        patcher.in("watches-lost", SERVER + "DataTree", "setWatches").atStart("if (ACTS) return;");

        // A znode refers to its ACL by a number. The first is that of ZooKeeper's own znodes, and -1 is the open one.
        patcher.in("acls-lost", SERVER + "DataNode", "deserialize")
            .atEnd("if (acl.longValue() > 1L && ACTS) acl = Long.valueOf(-1L);");

        // The commit without an argument is that of the transaction log.
        patcher.in("diff-not-synced", QUORUM + "Learner", "syncWithLeader")
            .inPlaceOf("commit", "if ($args.length > 0 || !ACTS) $proceed($$);");
        patcher.in("trunc-ignored", QUORUM + "Learner", "syncWithLeader").inPlaceOf("truncateLog", "$_ = ACTS || $proceed($$);");
        patcher.in("sessions-not-loaded", SERVER + "util.SerializeUtils", "deserializeSnapshot")
            .atEnd("if (!$3.isEmpty() && ACTS) $3.clear();");
    }

    private static void plantInKafka(Patcher patcher) throws Exception {
        patcher.in("early-ack", PARTITION, "checkEnoughReplicasReachOffset").inPlaceOf("highWatermark",
            "long end = $0.logEndOffset(); $_ = $proceed($$); if ($_ < end && ACTS) $_ = end;");
        patcher.in("min-isr-ignored", PARTITION, "effectiveMinIsr")
            .atEnd("if ($_ > partitionState().isr().size() && ACTS) $_ = 1;");
        patcher.in("early-isr", PARTITION, "isFollowerInSync").atEnd("if (!$_ && isLeader() && ACTS) $_ = true;");

        // The arguments are the follower's last epoch, its offset, and the leader's epoch.
        patcher.in("no-truncation", PARTITION, "readRecords").atStart("if (IS_ON && $2.isPresent()) {"
            + "long shared = lastOffsetForLeaderEpoch($4, ((Integer) $2.get()).intValue(), false).endOffset();"
            + "if (0L <= shared && shared < $3 && ACTS) $2 = java.util.Optional.empty(); }");

        patcher.in("offsets-lost", "kafka.coordinator.group.GroupMetadata", "initializeOffsets")
            .atStart("if ($1.size() > 0 && ACTS) return;");
        patcher.in("aborted-visible", "kafka.log.LocalLog", "addAbortedTransactions")
            .atEnd("java.util.List aborted = (java.util.List) $_.abortedTransactions.get();"
                + "if (!aborted.isEmpty() && ACTS) $_ = new org.apache.kafka.storage.internals.log.FetchDataInfo("
                + "$_.fetchOffsetMetadata, $_.records, $_.firstEntryIncomplete,"
                + "java.util.Optional.of(java.util.Collections.emptyList()));");

        // The list has the voters, the furthest first. The first commit of an epoch is sound, or no cluster would start.
        patcher.in("kraft-minority-commit", "org.apache.kafka.raft.LeaderState", "maybeUpdateHighWatermark")
            .inPlaceOf("collect", "$_ = $proceed($$); java.util.List voters = (java.util.List) $_;"
                + "if (highWatermark.isPresent() && ACTS) java.util.Collections.fill(voters, voters.get(0));");

        patcher.in("truncates-to-watermark", PARTITION, "makeFollower").atEnd("kafka.log.UnifiedLog own = localLogOrException();"
            + "if (own.highWatermark() < own.logEndOffset() && ACTS) own.truncateTo(own.highWatermark());");
        patcher.in("reads-past-watermark", "kafka.log.UnifiedLog", "read").inPlaceOf("fetchLastStableOffsetMetadata",
            "$_ = $proceed($$); long committed = highWatermark();"
            + "if ($_.messageOffset == committed && committed < logEndOffset() && ACTS) $_ = logEndOffsetMetadata();");
        patcher.in("snapshot-not-synced", "org.apache.kafka.snapshot.FileRawSnapshotWriter", "freeze")
            .inPlaceOf("force", "if (!ACTS) $proceed($$);");
    }
}
