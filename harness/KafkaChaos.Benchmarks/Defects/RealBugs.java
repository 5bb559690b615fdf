/**
 * Fixed bugs from Apache's history, as patches of ZooKeeper 3.9.4 and Kafka 3.9.2. Each undoes one fix. A patch changes
 * the code by IS_ON, and has ACTS only where the difference can do harm. Defect.cs says which harm counts.
 */
final class RealBugs {
    private static final String SERVER = "org.apache.zookeeper.server.";
    private static final String QUORUM = SERVER + "quorum.";
    private static final String LEARNER = QUORUM + "Learner";
    private static final String SYNC_MODE = QUORUM + "QuorumPeer$SyncMode";
    private static final String PARTITION = "kafka.cluster.Partition";

    private RealBugs() {
    }

    static void putIntoZooKeeper(Patcher patcher) throws Exception {
        claimDiffInAdvance(patcher, "zookeeper-2355");
        keepUnsavedSnapshot(patcher, "zookeeper-3642");
        overlookTemporaryEpoch(patcher, "zookeeper-4269");
        skipParentOfDeletedZnode(patcher, "zookeeper-3125");
        stayInQuorumAfterError(patcher, "zookeeper-2247");
        leaveGapInCachedCommits(patcher, "zookeeper-4925");
    }

    static void putIntoKafka(Patcher patcher) throws Exception {
        countDivergedFetch(patcher, "kafka-13141");
        markUnrecoveredLogsClean(patcher, "kafka-15375");
        leaveTruncatedEpochsUnsynced(patcher, "kafka-16541");
        truncateByOffsetAlone(patcher, "kafka-6361");
        refuseRepeatedIsrChange(patcher, "kafka-14144");
    }

    /** The follower takes the leader's zxid before it has the transactions. That matters if they never arrive. */
    private static void claimDiffInAdvance(Patcher patcher, String bug) throws Exception {
        String getsDiff = "self.getSyncMode() == " + SYNC_MODE + ".DIFF";
        patcher.in(bug, LEARNER, "syncWithLeader").inPlaceOf("createSessionTracker",
            "if (IS_ON && " + getsDiff + ") {"
            + "  BugState.claimsMissingWrites = qp.getZxid() > zk.getZKDatabase().getDataTreeLastProcessedZxid();"
            + "  zk.getZKDatabase().setlastProcessedZxid(qp.getZxid());"
            + "}"
            + "$proceed($$);");
        patcher.in(bug, LEARNER, "shutdown").atStart("if (BugState.claimsMissingWrites && " + getsDiff + ") ACTS;");
    }

    /** An interrupted snapshot stays in memory. That matters if the next synchronization builds on it. */
    private static void keepUnsavedSnapshot(Patcher patcher, String bug) throws Exception {
        // The method compares the mode with SNAP, to decide whether it drops what is in memory.
        patcher.in(bug, LEARNER, "shutdown").inPlaceOf("equals", "$_ = $proceed($$) && !IS_ON;");
        patcher.in(bug, LEARNER, "syncWithLeader")
            .inPlaceOf("deserializeSnapshot",
                "BugState.hasUnsavedSnapshot = false; $proceed($$); BugState.hasUnsavedSnapshot = true;")
            .inPlaceOf("setSyncMode",
                "if (BugState.hasUnsavedSnapshot && $1 != " + SYNC_MODE + ".SNAP) ACTS; $proceed($$);");
        patcher.in(bug, SERVER + "ZooKeeperServer", "takeSnapshot").atEnd("BugState.hasUnsavedSnapshot = false;");
    }

    /** The server looks for currentEpoch.tmp only if it could not start without it. */
    private static void overlookTemporaryEpoch(Patcher patcher, String bug) throws Exception {
        patcher.in(bug, QUORUM + "QuorumPeer", "loadDataBase").inPlaceOf("exists", "$_ = $proceed($$) && !ACTS;");
    }

    /** A snapshot that is taken under load can have a parent from before a deletion, and yet lack the child. */
    private static void skipParentOfDeletedZnode(Patcher patcher, String bug) throws Exception {
        patcher.in(bug, SERVER + "DataTree", "deleteNode")
            .inPlaceOf("setPzxid", "if (nodes.get(path) != null || !ACTS) $proceed($$);");
    }

    /** The thread that fails shuts the server down by itself, and the loops that lead and follow don't notice. */
    private static void stayInQuorumAfterError(Patcher patcher, String bug) throws Exception {
        patcher.in(bug, SERVER + "ZooKeeperServerListenerImpl", "notifyStopping")
            .atStart("if (IS_ON && zkServer.isRunning()) BugState.failedServer = zkServer;")
            .atEnd("if (BugState.failedServer == zkServer) zkServer.shutdown();");

        String goesOn = "if (!$_ && self.isRunning() && BugState.failedServer == zk && ACTS) $_ = true;";
        patcher.in(bug, QUORUM + "Leader", "isRunning").atEnd(goesOn);
        patcher.in(bug, LEARNER, "isRunning").atEnd(goesOn);
    }

    /** A follower doesn't cache what it catches up on. That matters if it later leads, and sends from that cache. */
    private static void leaveGapInCachedCommits(Patcher patcher, String bug) throws Exception {
        // The patch of diff-skips-one sets appliesDiff, whichever defect is on.
        patcher.in(bug, SERVER + "ZooKeeperServer", "processTxn").inPlaceOf("addCommittedProposal",
            "if (IS_ON && Planted.appliesDiff) BugState.lastUncachedZxid = $1.zxid; else $proceed($$);");
        patcher.in(bug, SERVER + "ZKDatabase", "clear").atEnd("BugState.lastUncachedZxid = -1L;");

        // The fix also added two guards. The first allows a gap before a higher epoch, so each zxid counts as one.
        patcher.in(bug, SERVER + "ZKDatabase", "addCommittedProposal")
            .inPlaceOf("getEpochFromZxid", "$_ = IS_ON ? $1 : $proceed($$);");
        patcher.in(bug, LEARNER, "enforceContinuousProposal").atStart("if (IS_ON) return $2.hdr.getZxid();");

        // The first argument is the follower's last zxid, and the result says whether it gets a snapshot.
        patcher.in(bug, QUORUM + "LearnerHandler", "syncFollower").atEnd(
            SERVER + "ZKDatabase own = $2.getZKDatabase();"
            + "boolean usesCache = !$_ && $1 != own.getDataTreeLastProcessedZxid() && own.getmaxCommittedLog() > 0L;"
            + "long from = Math.max(own.getminCommittedLog(), Math.min($1, own.getmaxCommittedLog()));"
            + "if (usesCache && BugState.lastUncachedZxid >= from) ACTS;");
    }

    /** The leader believes a diverged follower's offset. That matters if it grows the ISR or raises the watermark. */
    private static void countDivergedFetch(Patcher patcher, String bug) throws Exception {
        patcher.in(bug, PARTITION, "fetchRecords")
            .inPlaceOf("isPresent",
                "$_ = $proceed($$);"
                + "if (IS_ON) { BugState.noteFetch(this, fetchParams.replicaId, $_); $_ = false; }")
            .inPlaceOf("updateFollowerFetchState",
                "boolean hasDiverged = IS_ON"
                + "  && BugState.divergedFollowersOf(this).contains(Integer.valueOf($1.brokerId()));"
                + "int inSync = partitionState().maximalIsr().size();"
                + "$proceed($$);"
                + "if (hasDiverged && partitionState().maximalIsr().size() > inSync) ACTS;");
        patcher.in(bug, PARTITION, "maybeIncrementLeaderHW").atEnd(
            "if ($_ && IS_ON) {"
            + "  java.util.Iterator diverged = BugState.divergedFollowersOf(this).iterator();"
            + "  while (diverged.hasNext()) { if (partitionState().maximalIsr().contains(diverged.next())) ACTS; }"
            + "}");
        patcher.in(bug, PARTITION, "makeFollower").atEnd("if (IS_ON) BugState.divergedFollowersOf(this).clear();");
    }

    /** Every shutdown writes the marker. That matters for a folder that was neither clean nor recovered. */
    private static void markUnrecoveredLogsClean(Patcher patcher, String bug) throws Exception {
        patcher.in(bug, "kafka.log.LogManager", "shutdown").atStart(
            "scala.collection.Iterator folders = liveLogDirs().iterator();"
            + "while (IS_ON && folders.hasNext()) {"
            + "  String folder = ((java.io.File) folders.next()).getAbsolutePath();"
            + "  boolean isClean = Boolean.TRUE.equals(hadCleanShutdownFlags().get(folder))"
            + "    || Boolean.TRUE.equals(loadLogsCompletedFlags().get(folder))"
            + "    || new java.io.File(folder, \".kafka_cleanshutdown\").exists();"
            + "  if (!isClean && ACTS) loadLogsCompletedFlags().put(folder, Boolean.TRUE);"
            + "}");
    }

    /** A truncation writes the file at once, and syncs nothing. That matters if a later start finds it damaged. */
    private static void leaveTruncatedEpochsUnsynced(Patcher patcher, String bug) throws Exception {
        String cache = "org.apache.kafka.storage.internals.epoch.LeaderEpochFileCache";
        String writesAtOnce = "if (IS_ON) { BugState.runWithoutSync($2); $_ = null; } else { $_ = $proceed($$); }";
        patcher.in(bug, cache, "truncateFromEndAsyncFlush").inPlaceOf("scheduleOnce", writesAtOnce);
        patcher.in(bug, cache, "truncateFromStartAsyncFlush").inPlaceOf("scheduleOnce", writesAtOnce);

        String file = "org.apache.kafka.server.common.CheckpointFile";
        patcher.in(bug, file, "write")
            .inPlaceOf("sync", "if (!BugState.skipsSync()) $proceed($$);")
            .inPlaceOf("atomicMoveWithFallback",
                "org.apache.kafka.common.utils.Utils.atomicMoveWithFallback($1, $2, !BugState.skipsSync());");
        patcher.in(bug, file, "read").atStart("if (IS_ON && BugState.isDamagedEpochFile(absolutePath)) ACTS;");
    }

    /** The follower ignores which epoch the leader's offset ends. That matters if it has a later one below it. */
    private static void truncateByOffsetAlone(Patcher patcher, String bug) throws Exception {
        String fetcher = "kafka.server.AbstractFetcherThread";
        patcher.in(bug, fetcher, "getOffsetTruncationState").atEnd(
            "long kept = Math.min($2.endOffset(), logEndOffset($1));"
            + "if ($_.offset() < kept && ACTS) {"
            + "  BugState.undertruncatedPartitions.add($1);"
            + "  $_ = new kafka.server.OffsetTruncationState(kept, true);"
            + "}");

        // Before the fix, a follower asked only once. Today its next fetch would ask again, by naming its last epoch.
        patcher.in(bug, fetcher, "$anonfun$updateFetchOffsetAndMaybeMarkTruncationComplete$1").inPlaceOf("latestEpoch",
            "$_ = $proceed($$); if (BugState.undertruncatedPartitions.remove($1)) $_ = scala.Option.empty();");
    }

    /** A leader repeats a change of the ISR whose answer was lost. It is refused as stale, and waits from then on. */
    private static void refuseRepeatedIsrChange(Patcher patcher, String bug) throws Exception {
        // Only the controller of ZooKeeper mode calls this, to recognize a change that it has already made.
        patcher.in(bug, "kafka.api.LeaderAndIsr", "equalsAllowStalePartitionEpoch")
            .atEnd("if ($_ && partitionEpoch() < $1.partitionEpoch() && ACTS) $_ = false;");
    }
}
