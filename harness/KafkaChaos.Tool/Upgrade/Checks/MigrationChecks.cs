namespace KafkaChaos.Tool;

/// <summary>What the move from ZooKeeper to KRaft needs and changes, beside the nodes' files.</summary>
internal static class MigrationChecks
{
    public const string Seen = "seen with Kafka 3.9.2";

    private const string Manual = "Kafka's manual of KRaft";
    private const string AmazonsManual =
        "https://docs.aws.amazon.com/msk/latest/developerguide/zk-to-kraft-migration.html";
    private const int ZonesOfMsk = 3;

    public static IEnumerable<UpgradeObstacle> Of(Topology topology, OriginalSettings stated, UpgradePlatform platform)
    {
        var metrics = new UpgradeObstacle(
            UpgradeUrgency.Changes,
            "The metrics of kafka.controller move to the new controllers. LeaderElectionRateAndTimeMs, "
            + "ControllerChannelManager, SessionExpireListener and ZooKeeperClientMetrics end.",
            "Scrape the controllers. run upgrade --alerts names the alerts that go silent.",
            Manual);
        if (platform == UpgradePlatform.Msk)
        {
            return [.. OfMsk(topology, stated), .. Limitations(stated), metrics];
        }

        return
        [
            .. platform == UpgradePlatform.Strimzi ? StrimziChecks.OfMigration(topology, stated) : [],
            .. platform == UpgradePlatform.Kafka ? IdleInterval(stated) : [],
            .. GeneratedIds(topology, stated),
            .. Limitations(stated),
            metrics,
            .. Precautions(topology),
        ];
    }

    private static IEnumerable<UpgradeObstacle> OfMsk(Topology topology, OriginalSettings stated)
    {
        const string Small = "kafka.t3.small";
        if (topology.Zones.Count < ZonesOfMsk)
        {
            yield return Refused("in fewer than three Availability Zones", "Copy your data to a new cluster.");
        }

        var types = stated.FactsOf(FactNames.InstanceType);
        if (types.Exists(type => type.Value == Small))
        {
            yield return Refused($"on {Small}", "Choose a larger size with aws kafka update-broker-type.").At(types);
        }

        if (stated.FactsOf(FactNames.PublicAccess) is [_, ..] access
            && stated.FactsOf(FactNames.OpenMonitoring).Count > 0)
        {
            yield return Refused("with both public access and open monitoring", "Turn one of them off.").At(access);
        }

        yield return new(
            UpgradeUrgency.Check,
            "Amazon MSK moves a cluster to KRaft only without access to ZooKeeper.",
            "For Standard brokers, set ZookeeperAccess.Enabled to false with aws kafka update-connectivity.",
            AmazonsManual);
        var size = types.Count == 0 ? $"on {Small}, " : "";
        var rest = Refused(
            $"{size}with a dynamic advertised.listeners, or with both public access and open monitoring",
            "Check the running cluster before stage 1, which has no rollback.");
        yield return rest with { Urgency = UpgradeUrgency.Check };

        static UpgradeObstacle Refused(string which, string remedy) =>
            new(UpgradeUrgency.MustChange, $"Amazon MSK doesn't migrate a cluster {which}.", remedy, AmazonsManual);
    }

    private static IEnumerable<UpgradeObstacle> Limitations(OriginalSettings stated)
    {
        return
        [
            .. stated.OfBrokers.Where(setting => setting is { Name: "advertised.listeners", IsDynamic: true })
                .Select(setting => new UpgradeObstacle(
                    UpgradeUrgency.MustChange,
                    "KRaft has no dynamic advertised.listeners.",
                    $"Put it into the broker's file if you have one, and delete it{ConfigCommand.Delete([setting])}.",
                    Manual).At([setting])),
            .. Change(
                setting => setting is { IsDynamic: true, Known.IsPassword: true },
                "KRaft keeps dynamic passwords unencrypted in the metadata log of every node.",
                "Protect those disks, or use config.providers."),
            .. Change(
                setting => setting is { Name: "log.dirs", Items.Count: > 1 },
                "During the migration, one failed log directory stops the whole broker.",
                "Repair those that kafka-log-dirs.sh --describe shows with an error first."),
            .. Change(
                setting => setting is { Name: "alter.config.policy.class.name", Value: not "" },
                "On KRaft, that policy gets other arguments for a change to a list.",
                "Try it first on Kafka 3.9.2, with alter.config.policy.kraft.compatibility.enable=true."),
            .. Change(
                setting => setting.BaseName == "principal.builder.class" && setting.PlugIns.Any(),
                "On KRaft, brokers can forward requests only if the principal builder is a KafkaPrincipalSerde.",
                "Implement that interface."),
        ];

        IEnumerable<UpgradeObstacle> Change(Func<StatedSetting, bool> isCause, string what, string remedy) =>
            new UpgradeObstacle(UpgradeUrgency.Changes, what, remedy, Manual).IfAny(stated.OfBrokers.Where(isCause));
    }

    private static IEnumerable<UpgradeObstacle> IdleInterval(OriginalSettings stated)
    {
        const string Name = "metadata.max.idle.interval.ms";
        var obstacle = new UpgradeObstacle(
            UpgradeUrgency.MustChange,
            "The stages check the controllers' progress, which needs a record at least every second.",
            $"Delete {Name}, or give it a value from 1 to 1000.",
            "the stages");
        return obstacle.IfAny(stated.OfBrokers.Where(setting =>
            setting.Name == Name && long.TryParse(setting.Value, out var interval) && interval is 0 or > 1000));
    }

    private static IEnumerable<UpgradeObstacle> GeneratedIds(Topology topology, OriginalSettings stated)
    {
        var generation = stated.Find("broker.id.generation.enable");
        var ids = stated.OfBrokers.Where(setting => setting.Name is "broker.id" or "node.id").ToList();
        var isAboveReserved = topology.Brokers.Any(broker => broker.ExistingId > Deployment.HighestBrokerId(topology));
        var unset = ids.FindAll(id => id.Value == "-1");
        var isOn = !string.Equals(generation?.Value, "false", StringComparison.OrdinalIgnoreCase);
        if (isOn && (unset.Count > 0 || (isAboveReserved && topology.Original is not null)))
        {
            const string What = "Brokers have generated ids, and KRaft can't generate any.";
            const string Remedy = "Give each the id from its meta.properties as broker.id. Such ids are above "
                + "reserved.broker.max.id, so also set broker.id.generation.enable=false.";
            yield return new UpgradeObstacle(UpgradeUrgency.MustChange, What, Remedy, Manual)
                .At(generation is null ? unset : [generation]);
        }
    }

    private static IEnumerable<UpgradeObstacle> Precautions(Topology topology)
    {
        var controllers = topology.HidesVoters ? 3 : topology.Voters.Count();
        yield return UpgradeChecks.Routine(
            $"KRaft needs {Plurals.Count(controllers, "new controller")} beside ZooKeeper.",
            "Put one where each ZooKeeper voter is, with 5 GB of memory and 5 GB of disk.",
            Manual);
        yield return UpgradeChecks.Routine(
            "A controller that loses its connection to ZooKeeper during the migration can stop telling "
            + "brokers of any change.",
            "Don't restart ZooKeeper meanwhile. Watch ZkWriteBehindLag, and restart the active "
            + "controller if it keeps growing.",
            Seen);
    }
}
