import java.util.List;

/**
 * Fixed regressions that an upgrade brought. Each patch undoes one fix in one release, by the rules of RealBugs.
 * Defect.cs says on which way the regression is met, and which harm counts.
 */
final class UpgradeBugs {
    private static final String QUOTAS_IN_ZOOKEEPER = "kafka.zk.migration.ZkConfigMigrationClient";

    private static final List<Bug> ALL = List.of(
        new Bug("kafka-20322", "kafka-4.3.1", UpgradeBugs::sendMarkersInNewestVersion),
        new Bug("kafka-16583", "kafka-3.9.2", UpgradeBugs::leaveNewReplicasUnassigned),
        new Bug("kafka-19851", "kafka-4.3.1", UpgradeBugs::keepRemovedSettings),
        new Bug("kafka-16310", "kafka-3.9.2", UpgradeBugs::answerWithEndOfBatch),
        new Bug("kafka-20254", "kafka-4.3.1", UpgradeBugs::refuseStreamsGroupAfterOffsets),
        new Bug("kafka-16222", "kafka-3.9.2", UpgradeBugs::migrateEscapedNames),
        new Bug("kafka-16411", "kafka-3.9.2", UpgradeBugs::migrateDefaultAsEmptyName),
        new Bug("kafka-15552", "kafka-3.9.2", UpgradeBugs::migrateUsedProducerIds),
        new Bug("kafka-19439", "kafka-4.3.1", UpgradeBugs::hideGroupErrorsFromOldClients));

    private UpgradeBugs() {
    }

    /** The release is written as in kafka-3.9.2 or zookeeper-3.9.4. */
    static void putInto(Patcher patcher, String release) throws Exception {
        for (Bug bug : ALL) {
            if (bug.release.equals(release)) {
                bug.patch.apply(patcher, bug.name);
            }
        }
    }

    /** The coordinator doesn't ask brokers for their versions. Only an older broker can tell that this matters. */
    private static void sendMarkersInNewestVersion(Patcher patcher, String bug) throws Exception {
        // The argument is discoverBrokerVersions.
        patcher.in(bug, "kafka.coordinator.transaction.TransactionMarkerChannelManager$", "apply")
            .inPlaceOfNew("org.apache.kafka.clients.NetworkClient", "if (IS_ON) $13 = false; $_ = $proceed($$);");
    }

    /** An added replica gets a mark that old metadata versions lack. That matters when the metadata is written. */
    private static void leaveNewReplicasUnassigned(Patcher patcher, String bug) throws Exception {
        String partition = "org.apache.kafka.metadata.PartitionRegistration";
        patcher.in(bug, partition, "merge").inPlaceOf("defaultToMigrating",
            "boolean namesNone = record.directories() == null || record.directories().isEmpty();"
            + "if (IS_ON && namesNone && record.replicas() != null) {"
            + "  java.util.Map known = org.apache.kafka.common.DirectoryId.createAssignmentMap(replicas, directories);"
            + "  $_ = org.apache.kafka.common.DirectoryId.unassignedArray($2);"
            + "  for (int place = 0; place < $2; place++) {"
            + "    Object folder = known.get(record.replicas().get(place));"
            + "    if (folder != null) $_[place] = (org.apache.kafka.common.Uuid) folder;"
            + "  }"
            + "} else { $_ = $proceed($$); }");
        patcher.in(bug, partition, "toRecord").inPlaceOf("handleLoss", "ACTS; $proceed($$);");
    }

    /** A topic keeps a setting that the release lacks. That matters when a change is validated together with it. */
    private static void keepRemovedSettings(Patcher patcher, String bug) throws Exception {
        patcher.in(bug, "org.apache.kafka.server.config.DefaultSupportedConfigChecker", "isSupported")
            .atStart("if (IS_ON) return true;");

        // The arguments are the resource, its settings after the change, and those before it.
        patcher.in(bug, "org.apache.kafka.controller.ConfigurationControlManager", "validateAlterConfig")
            .inPlaceOf("validate",
                "if (IS_ON && $1.type() == org.apache.kafka.common.config.ConfigResource$Type.TOPIC) {"
                + "  java.util.Set removed = new java.util.HashSet($3.keySet());"
                + "  removed.retainAll($2.keySet());"
                + "  removed.removeAll(org.apache.kafka.storage.internals.log.LogConfig.configNames());"
                + "  if (!removed.isEmpty()) ACTS;"
                + "}"
                + "$proceed($$);");
    }

    /** The broker finds the batch with the highest timestamp, and doesn't look into it. */
    private static void answerWithEndOfBatch(Patcher patcher, String bug) throws Exception {
        patcher.in(bug, "kafka.log.UnifiedLog", "$anonfun$fetchOffsetByTimestamp$7").inPlaceOf("offsetOfMaxTimestamp",
            "$_ = $proceed($$);"
            + "Long last = Long.valueOf($0.lastOffset());"
            + "if ($_.isPresent() && !last.equals($_.get()) && ACTS) $_ = java.util.Optional.of(last);");
    }

    /** Offsets that are loaded before their group make a classic group, which a streams group then can't replace. */
    private static void refuseStreamsGroupAfterOffsets(Patcher patcher, String bug) throws Exception {
        patcher.in(bug, "org.apache.kafka.coordinator.group.GroupMetadataManager", "getOrMaybeCreatePersistedStreamsGroup")
            .inPlaceOf("isSimpleGroup", "$_ = $proceed($$) && !ACTS;");
    }

    /** The migration takes the escaped name of a znode for the name of a quota's user or client. */
    private static void migrateEscapedNames(Patcher patcher, String bug) throws Exception {
        patcher.in(bug, QUOTAS_IN_ZOOKEEPER, "buildClientQuotaEntityData")
            .inPlaceOf("desanitize", "$_ = $proceed($$); if (!$_.equals($1) && ACTS) $_ = $1;");

        // The releases with this bug converted no name at all, so ZooKeeper kept its znodes as they were.
        String unconverted = "$_ = IS_ON ? $1 : $proceed($$);";
        patcher.in(bug, QUOTAS_IN_ZOOKEEPER, "$anonfun$iterateClientQuotas$4").inPlaceOf("desanitize", unconverted);
        patcher.in(bug, QUOTAS_IN_ZOOKEEPER + "$", "getSanitizedClientQuotaZNodeName").inPlaceOf("sanitize", unconverted);
    }

    /** The migration takes the empty name for that of a default quota, in both directions. KRaft's name is null. */
    private static void migrateDefaultAsEmptyName(Patcher patcher, String bug) throws Exception {
        patcher.in(bug, QUOTAS_IN_ZOOKEEPER, "buildClientQuotaEntityData")
            .atEnd("if ($_.entityName() == null && ACTS) $_.setEntityName(\"\");");
        patcher.in(bug, QUOTAS_IN_ZOOKEEPER + "$", "getSanitizedClientQuotaZNodeName").atStart(
            "if (IS_ON && $1.containsKey($2)) {"
            + "  String name = (String) $1.get($2);"
            + "  if (name == null && ACTS) throw new NullPointerException();"
            + "  if (name.isEmpty()) return scala.Option.apply(\"<default>\");"
            + "}");
    }

    /** KRaft begins with the last block of producer IDs that ZooKeeper gave out, and not with the next one. */
    private static void migrateUsedProducerIds(Patcher patcher, String bug) throws Exception {
        // Scala's compiler has copied the lambda into this method.
        patcher.in(bug, "kafka.zk.ZkMigrationClient", "migrateProducerId")
            .inPlaceOf("nextBlockFirstId", "$_ = ACTS ? $0.firstProducerId() : $proceed($$);");
    }

    /** A group's error goes into a field that version 1 of OffsetFetch lacks, so the answer is empty. */
    private static void hideGroupErrorsFromOldClients(Patcher patcher, String bug) throws Exception {
        // The argument is the request's version.
        patcher.in(bug, "org.apache.kafka.common.requests.OffsetFetchResponse", "groupError")
            .atStart("if ($3 < 2 && ACTS) $3 = 2;");
    }

    private interface Patch {
        void apply(Patcher patcher, String bug) throws Exception;
    }

    private static final class Bug {
        final String name;
        final String release;
        final Patch patch;

        Bug(String name, String release, Patch patch) {
            this.name = name;
            this.release = release;
            this.patch = patch;
        }
    }
}
