using static KafkaChaos.Model.BrokerListeners;

namespace KafkaChaos.Tool;

/// <summary>Holds each node's file against the rules between settings of the releases on its way.</summary>
/// <remarks>The files run today, so mostly new rules count. SettingRuleOracleTests finds those that are missing.</remarks>
internal static class SettingConflicts
{
    private const string Protocols = "group.coordinator.rebalance.protocols";
    private const string AutoJoin = "controller.quorum.auto.join.enable";
    private const string PerAddress = "max.connections.per.ip";
    private const string Early = "early.start.listeners";
    private const string ShareCodec = "share.coordinator.state.topic.compression.codec";
    private const string Cordoned = "cordoned.log.dirs";

    private static readonly Rule[] Rules =
    [
        new(
            new(4, 0),
            file => file.Role == NodeRole.Controller
                && file.Listeners(ControllerNames).Intersect(file.Listeners(InterBrokerName)).Any(),
            new($"{InterBrokerName} is one of {ControllerNames}",
                $"remove {InterBrokerName} from the controllers", InterBrokerName)),
        new(
            new(3, 0),
            file => file.Role is null && file.Has(ControllerNames) && !file.IsOn(MigrationSettings.Flag),
            new($"a broker on ZooKeeper has {ControllerNames}", "remove it", ControllerNames)),
        new(
            new(3, 0),
            file => file.Has("node.id") && file.Has("broker.id")
                && !file.Items("node.id").SequenceEqual(file.Items("broker.id")),
            new("node.id differs from broker.id", "remove the one that meta.properties doesn't have", "node.id", "broker.id")),
        new(
            new(),
            file => file.Items(PerAddress) is ["0"] && !file.Has($"{PerAddress}.overrides"),
            new($"{PerAddress} is 0 without any override", "raise it", PerAddress, $"{PerAddress}.overrides")),
        new(
            new(3, 2),
            file => file.Has("listeners") && file.Listeners(Early).Except(file.Listeners("listeners", ControllerNames)).Any(),
            new($"{Early} has a listener that the node lacks", "remove it", Early, ControllerNames)),
        new(
            new(3, 7),
            file => file.Has(Protocols) && !file.Items(Protocols).Contains("classic", StringComparer.OrdinalIgnoreCase),
            new($"{Protocols} lacks classic", "add it", Protocols)),
        new(
            new(3, 9),
            file => file.Role is null && file.Items(Protocols).Contains("consumer", StringComparer.OrdinalIgnoreCase),
            new($"only KRaft can have consumer in {Protocols}", "remove it until the migration is over", Protocols)),
        new(
            new(3, 9),
            file => file.Items(MigrationSettings.BootstrapServers).Any(server => !server.Contains(':')),
            new($"an entry of {MigrationSettings.BootstrapServers} has no port", "add it", MigrationSettings.BootstrapServers)),
        new(
            new(3, 8),
            file => file.Items("compression.gzip.level") is [not ("-1" or [>= '1' and <= '9'])],
            new("compression.gzip.level is out of range", "set it to -1, or to 1 to 9", "compression.gzip.level")),
        new(
            new(4, 0),
            file => file.Items(ShareCodec) is [not [>= '0' and <= '4']],
            new($"{ShareCodec} is no codec's number", "set it to 0 to 4", ShareCodec)),
        new(
            new(4, 2),
            file => file.Role == NodeRole.Broker && file.IsOn(AutoJoin),
            new($"a node that is no controller has {AutoJoin}", "remove it from the brokers", AutoJoin)),
        new(
            new(4, 3),
            file => file.Role != NodeRole.Controller && file.Items(Cordoned) is not ["*"]
                && file.Items(Cordoned).Except(file.Items(file.Has("log.dirs") ? "log.dirs" : "log.dir")).Any(),
            new($"{Cordoned} has a folder that log.dirs lacks",
                "list only folders of log.dirs, or * alone", Cordoned, "log.dirs")),
    ];

    /// <param name="topology">The cluster before the upgrade.</param>
    /// <param name="stages">Those of Kafka.</param>
    public static IEnumerable<UpgradeObstacle> Of(Topology topology, IReadOnlyList<UpgradeStage> stages)
    {
        var files = new StatedFiles(topology);
        var found =
            from stage in stages
            where stage.Work == UpgradeWork.Software
            let isOnKRaft = topology.IsKRaft || VersionRule.NoZooKeeper.Holds(stage.To)
            from node in topology.Nodes
            where node.Kind == NodeKind.Kafka
            let file = new NodeFile(isOnKRaft ? node.Role : null, [.. LinesOf(node, files)])
            from conflict in ConflictsIn(file, stage.To)
            let causes = file.Lines.FindAll(line => conflict.Names.Contains(line.Name))
            where causes.TrueForAll(line => line.Value is not null)
            select (Release: stage.To, Conflict: conflict, Lines: causes);
        return
            from alike in found.GroupBy(one => one.Conflict.Why)
            let first = alike.First()
            let what = $"{ProjectVersion.Name(NodeKind.Kafka, first.Release)} doesn't start, because {alike.Key}."
            select new UpgradeObstacle(UpgradeUrgency.MustChange, what, Names.Sentence(first.Conflict.Advice), "KafkaConfig")
                .At(alike.SelectMany(one => one.Lines));
    }

    // An id that only some files have can't be paired with a node.
    private static IEnumerable<StatedSetting> LinesOf(Node node, StatedFiles files) => files.Of(node)
        .Where(line => !(line.Name is "node.id" or "broker.id" && files.Shared.IsOnlyOnSome(line)));

    private static IEnumerable<SettingConflict> ConflictsIn(NodeFile file, string release) => Rules
        .Where(rule => ProjectVersion.Of(NodeKind.Kafka, release) >= rule.Since && rule.IsBroken(file))
        .Select(rule => rule.Conflict)
        .Concat(SettingOrder.ConflictsIn(file.Lines.ToDictionary(line => line.Name, line => line.Value ?? ""), release));

    private sealed record Rule(Version Since, Func<NodeFile, bool> IsBroken, SettingConflict Conflict);

    /// <param name="Role">Null for a broker on ZooKeeper.</param>
    /// <param name="Lines">One for each key.</param>
    private sealed record NodeFile(NodeRole? Role, List<StatedSetting> Lines)
    {
        public IReadOnlyList<string> Items(string name) => Lines.Find(line => line.Name == name)?.Items ?? [];

        public bool Has(string name) => Items(name) is not ([] or ["-1"]);

        public bool IsOn(string name) => Items(name).Any(EnsembleSettings.IsTrue);

        public IEnumerable<string> Listeners(params IEnumerable<string> names) => names.SelectMany(Items).Select(NameOf);
    }
}
