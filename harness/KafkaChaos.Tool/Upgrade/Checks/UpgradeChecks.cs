namespace KafkaChaos.Tool;

/// <summary>What an upgrade needs beside other settings: clients, Java, hardware, releases without known defects.</summary>
internal static class UpgradeChecks
{
    /// <param name="topology">As it is today.</param>
    /// <param name="stages">The whole route.</param>
    /// <param name="platform">Who carries it out.</param>
    /// <param name="words">What the user gave as <c>--to</c>, for advice that adds to it.</param>
    public static IEnumerable<UpgradeObstacle> Of(
        Topology topology, IReadOnlyList<UpgradeStage> stages, UpgradePlatform platform, string words)
    {
        var to = stages.Last(stage => stage.Software == NodeKind.Kafka).To;
        var (kafka, stated) = (topology.Kafka!, OriginalSettings.Of(topology));
        var (from, until) = (ProjectVersion.Of(NodeKind.Kafka, kafka.QualifiedVersion), ProjectVersion.Of(NodeKind.Kafka, to));
        var isManaged = platform == UpgradePlatform.Msk;
        return
        [
            .. Topics(topology),
            .. ControllerMinimum(topology, to),
            .. topology.IsKRaft ? [] : UnevenProtocol(kafka, stated),
            .. Transactions(topology, stated),
            .. JavaChecks.OfKafka(topology, to),
            .. Defects(topology, stages, to),
            .. OfEnsemble(topology, stages, platform, words),
            .. Comes(new(4, 0, 0)) ? Four(isManaged, kafka).Concat(BitnamiChart(stated)) : [],
            .. Comes(new(3, 8, 0)) && platform == UpgradePlatform.Kafka ? NativeLibraries() : [],
            .. platform == UpgradePlatform.Strimzi ? StrimziChecks.OfUpgrade(kafka, stated, stages) : [],
            .. isManaged ? OfferedReleases() : [],
        ];

        bool Comes(Version release) => from < release && until >= release;
    }

    /// <summary>What every cluster on this way has to check.</summary>
    public static UpgradeObstacle Routine(string what, string remedy, string source) =>
        new(UpgradeUrgency.Check, what, remedy, source) { IsDetail = true };

    private static IEnumerable<UpgradeObstacle> Topics(Topology topology)
    {
        var offsets = TopicClass.Offsets(topology, ClusterSettings.Of(topology));
        var transactions = TopicClass.Of(topology.OwnTopics.Where(topic => topic.Name == InternalTopics.Transactions));
        TopicClass[] topics = [.. TopicClass.Of(topology.Topics), offsets, .. transactions];

        // An import that lacks some brokers' files gives a topic no more replicas than it has brokers.
        var mayLackBrokers = topology.Unconfirmed.Count > 0
            && topology.UnconfirmedValues.HasAny(Deciding.Topics | Deciding.Placement | Deciding.Brokers);
        foreach (var topic in topics.Where(topic => !mayLackBrokers || topic.Replication < topology.Brokers.Count()))
        {
            var lacking = topic.MinInsyncReplicas + 1 - topology.Brokers.Count();
            var give = lacking > 0 ? $"Add {Plurals.Count(lacking, "broker")} and then give" : "Give";
            if (topic.Replication == 1)
            {
                yield return new(
                    UpgradeUrgency.MustChange,
                    $"{Names.Some(topic.Topics)}: while the broker of a partition restarts, "
                    + "nobody can read or write it.",
                    $"{give} each partition more replicas with kafka-reassign-partitions.sh.",
                    "its replication is 1");
            }
            else if (topic.MinInsyncReplicas >= topic.Replication)
            {
                var lowered = $"set min.insync.replicas to {topic.Replication - 1} until the upgrade is over";
                var risk = topic.Replication == 2 ? " With 1, the loss of one broker can lose acknowledged records." : "";
                yield return new(
                    UpgradeUrgency.MustChange,
                    $"{Names.Some(topic.Topics)}: while a broker restarts, acks=all can't write.",
                    $"{give} each partition {topic.MinInsyncReplicas + 1} replicas, or {lowered}.{risk}",
                    "every replica must be in sync");
            }
        }
    }

    public static IEnumerable<UpgradeObstacle> ControllerMinimum(Topology topology, string to)
    {
        if (topology.Kafka is { HasEligibleLeaders: false } && VersionRule.EligibleLeadersByDefault.Holds(to)
            && MinimumConflict.Of(topology) is { } conflict)
        {
            var lines = topology.Original?.All.Where(setting => setting is { Topic: null, Name: "min.insync.replicas" });
            yield return new UpgradeObstacle(
                UpgradeUrgency.MustChange,
                "Finalizing turns on eligible leader replicas, and then min.insync.replicas is the controllers' "
                + $"{conflict.OfControllers}, not the brokers' {conflict.OfBrokers}.",
                conflict.Remedy,
                "Kafka's manual of eligible leader replicas").At(lines ?? []);
        }
    }

    // Unless the topic is described, nothing tells whether anybody uses transactions.
    private static IEnumerable<UpgradeObstacle> Transactions(Topology topology, OriginalSettings stated)
    {
        const string Minimum = "transaction.state.log.min.isr";
        var log = TopicClass.TransactionState(ClusterSettings.Of(topology));
        var isDescribed = topology.OwnTopics.Any(topic => topic.Name == InternalTopics.Transactions);
        if (isDescribed || log.MinInsyncReplicas < log.Replication)
        {
            return [];
        }

        var obstacle = new UpgradeObstacle(
            UpgradeUrgency.Check,
            $"Transactions stop while a broker restarts, because {InternalTopics.Transactions} has "
            + $"{Plurals.Count(log.Replication, "replica")} and needs {log.MinInsyncReplicas} in sync.",
            $"If you use them, give that topic more replicas than its min.insync.replicas. {Minimum} counts only "
            + "when the topic is created.",
            "every replica must be in sync");
        return obstacle.IfAny(
            stated.OfBrokers.Where(setting => setting.Name is Minimum or "transaction.state.log.replication.factor"));
    }

    private static IEnumerable<UpgradeObstacle> Defects(Topology topology, IReadOnlyList<UpgradeStage> stages, string to)
    {
        var ofKafka = stages.Where(stage => stage.Software == NodeKind.Kafka);
        foreach (var version in ofKafka.Select(stage => stage.To).Prepend(topology.Kafka!.QualifiedVersion).Distinct())
        {
            foreach (var bug in KnownBug.Of(BugHarm.BrokenUpgrade, version))
            {
                var what = $"With {ProjectVersion.Name(NodeKind.Kafka, version)}, {bug.Rule.What}.";
                var remedy = version == to
                    ? $"Go to {bug.Fix!.Version} or later."
                    : $"{bug.Fix} fixes that. Upgrade at a time when you can afford a stall.";
                yield return new(UpgradeUrgency.Changes, what, remedy, bug.Id) { IsKnownBug = true };
            }
        }
    }

    // Kafka 3.9.2 and its migration work even with ZooKeeper 3.4.14, so an old ensemble is a warning, and no stage.
    private static IEnumerable<UpgradeObstacle> OfEnsemble(
        Topology topology, IReadOnlyList<UpgradeStage> stages, UpgradePlatform platform, string words)
    {
        if (topology is not { ZooKeeper.Version: var today, HidesVoters: false })
        {
            yield break;
        }

        var stage = stages.Index().FirstOrDefault(one => one.Item.Software == NodeKind.ZooKeeper);
        var release = stage.Item?.To ?? today;
        if (KnownBug.OfZnodes(today) is [_, ..] bugs)
        {
            var (left, name) = (KnownBug.OfZnodes(release), ProjectVersion.Name(NodeKind.ZooKeeper, today));
            var isAssumed = platform.IsByHand && EnsembleSettings.Of(topology).HasAssumedRelease;
            var subject = isAssumed ? $"{name}, which is only assumed without --zookeeper-version," : name;
            var remedy = !platform.IsByHand
                ? $"{platform.Name} chooses ZooKeeper's release itself. A move to KRaft ends that risk."
                : left.Count == 0 ? $"Stage {stage.Index + 1} ends that."
                : $"To end that, use --to {UpgradeGoal.With(words, KnownBug.FixOf(left))}.";
            var ids = Names.And(bugs.Select(bug => bug.Id));
            var harms = string.Join(", and ", bugs.Select(bug => PlanWarnings.WordsOf(bug.Harm)).Distinct());
            yield return new(UpgradeUrgency.Changes, $"{subject} can {harms}.", remedy, ids)
            {
                IsKnownBug = left.Count > 0,
                IsDetail = isAssumed,
            };
        }

        var hasNewClient = stages.Any(
            one => one.Software == NodeKind.Kafka && UpgradeRoute.LineOf(one.To) >= new Version(3, 6));
        if (hasNewClient && ProjectVersion.Of(NodeKind.ZooKeeper, release) < new Version(3, 5))
        {
            const string What = "From Kafka 3.6 on, Apache tests the brokers' client only with ZooKeeper 3.5 and later.";
            yield return new(UpgradeUrgency.Check, What, "Try yours with run upgrade, or upgrade ZooKeeper first.", "KIP-902");
        }
    }

    private static IEnumerable<UpgradeObstacle> UnevenProtocol(KafkaSoftware kafka, OriginalSettings stated)
    {
        const string Name = MigrationSettings.ProtocolVersion;
        var lines = stated.OfBrokers.Where(setting => setting.Name == Name).ToList();
        var values = lines.Select(line => line.Value).OfType<string>().Distinct().ToList();
        var someLackIt = lines.Exists(stated.IsOnlyOnSome);
        if (someLackIt || values.Count > 1)
        {
            var highest = someLackIt ? UpgradeRoute.LineOf(kafka.QualifiedVersion) : values.Max(UpgradeRoute.LineOf);
            var what = someLackIt
                ? $"Only some brokers have {Name}. The others use {highest}, and a new release raises that at once."
                : $"The brokers differ in {Name}: {Names.And(values)}.";
            var remedy = $"First set it to {highest} on all brokers, and restart them one at a time. Never lower it.";
            yield return new UpgradeObstacle(UpgradeUrgency.MustChange, what, remedy, "upgrade notes").At(lines);
        }
    }

    private static IEnumerable<UpgradeObstacle> BitnamiChart(OriginalSettings stated) => new UpgradeObstacle(
        UpgradeUrgency.Unknown,
        "Bitnami's chart 32, which brings Kafka 4, drops controller.quorum.voters. An older quorum fails without it.",
        "Add kraftVersion: 0, use chart 32.3.0 or later, and set clusterId to your cluster's id. "
        + "Read the chart's upgrade notes for other renamed values.",
        "bitnami/charts, issues 32637 and 34015").IfAny(stated.FactsOf(FactNames.ChartWithoutStaticQuorum));

    private static IEnumerable<UpgradeObstacle> NativeLibraries() =>
    [
        Routine(
            "Kafka unpacks its compression libraries into /tmp.",
            "Mount it so that programs can run there, "
            + "or set KAFKA_OPTS=\"-DZstdTempFolder=FOLDER -Dorg.xerial.snappy.tempdir=FOLDER\".",
            "upgrade notes of 3.8"),
    ];

    private static IEnumerable<UpgradeObstacle> OfferedReleases() =>
    [
        Routine(
            "Amazon MSK offers only some releases.",
            "Run aws kafka get-compatible-kafka-versions --cluster-arn ARN to see where yours can go.",
            "Amazon's manual"),
    ];

    private static IEnumerable<UpgradeObstacle> Four(bool isManaged, KafkaSoftware kafka)
    {
        const string Notes = "upgrade notes of 4.0";
        yield return new(
            UpgradeUrgency.Check,
            $"Kafka 4 refuses clients older than 2.1, and needs Java 17{(isManaged ? " for Connect and tools" : "")}.",
            "Try each of your clients with it.",
            "KIP-896, KIP-1013");
        yield return Routine(
            "On Kafka 3.9, brokers count the requests that Kafka 4 refuses. A client without any may still fail.",
            "Watch DeprecatedRequestsPerSec (kafka.network:type=RequestMetrics) on every broker. To find a client, set the "
            + "log level of kafka.request.logger to DEBUG and search for requestApiVersionDeprecated.",
            "KIP-896");
        yield return Routine("The clients of Kafka 4 need Java 11.", "Run java -version where they run.", "KIP-750");
        yield return Routine(
            "Java producers from 2.8 on can write a record to a wrong topic.",
            "Give them at least 3.9.2, 4.0.2 or 4.1.2 of Kafka's client.",
            "KAFKA-19012");
        if (!isManaged)
        {
            yield return Routine("Kafka 4 logs with Log4j 2.", "Convert your own log4j.properties to log4j2.yaml.", Notes);
        }

        if (kafka.Metadata == MetadataMode.KRaft && !isManaged)
        {
            const string Remedy = "Run kafka-features.sh describe, and raise it first if it is older.";
            yield return new(UpgradeUrgency.Check, "Kafka 4 needs a metadata.version of at least 3.3.", Remedy, Notes);
        }
    }
}
