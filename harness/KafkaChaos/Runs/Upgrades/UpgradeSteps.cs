using System.Globalization;
using System.Text;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>Writes the steps of an upgrade as a scenario has them.</summary>
/// <param name="topology">Of the cluster.</param>
/// <param name="platform">Who is to carry it out.</param>
internal sealed class UpgradeSteps(Topology topology, UpgradePlatform platform)
{
    private const string InSync = "full-in-sync";
    private const string Written = "writes-succeed";

    // Beyond what the cluster's own timeouts explain, replicas have to catch up and clients have to retry.
    private static readonly TimeSpan Allowance = TimeSpan.FromSeconds(30);

    private readonly string _within = WithinOf(topology);
    private readonly List<string> _zones = [.. topology.Zones.Select(zone => zone.Name).Where(zone => topology.Nodes.Any(node => node.Zone == zone && node.Kind == NodeKind.Kafka))];
    private readonly StringBuilder _text = new();
    private readonly List<StageSteps> _stages = [];
    private int _count;
    private int _lost;
    private MigrationStage _migration;

    // What the next step waits for.
    private string _when = InSync;

    public string Text => _text.ToString();

    /// <summary>The release of the waiting controllers, if the brokers reach it only by the first stages.</summary>
    public string? ControllerVersion { get; init; }

    /// <summary>Which steps do what.</summary>
    public IReadOnlyList<StageSteps> Stages => _stages;

    /// <summary>ZooKeeper before everything else, as Kafka's manual wants it.</summary>
    public void UpgradeZooKeeper(string to)
    {
        var servers = $"zone: {List(ZooKeeperZones)}, only: zookeeper";
        if (VersionRule.NeedsSnapshot.Holds(topology.ZooKeeper!.Version))
        {
            Add($"upgrade: {{ {servers}, to: {to}{Wait} }}");
            return;
        }

        Add($"upgrade: {{ {servers}, to: {to}, settings: {{ {VersionRule.TrustEmptySnapshot}: true }}{Wait} }}");
        Add($"restart: {{ {servers}, settings: {{ {VersionRule.TrustEmptySnapshot}: false }}{Wait} }}");
    }

    /// <summary>One stage.</summary>
    /// <param name="stage">Which.</param>
    /// <param name="withLoss">Whether a zone is lost when half of it is done.</param>
    public void Take(UpgradeStage stage, bool withLoss)
    {
        var first = _count;
        Write(stage, withLoss);
        _stages.Add(new(stage, first, _count - 1));
    }

    /// <summary>Through every stage between, which some platforms take without being asked.</summary>
    public void Migrate(MigrationStage to)
    {
        while (_migration != to)
        {
            var takeover = _migration == MigrationStage.ZooKeeper ? Takeover : "";
            _migration += to > _migration ? 1 : -1;
            Add($"migrate: {{ to: {_migration.ToString().ToLowerInvariant()}{Wait}{takeover} }}");
        }
    }

    public void GoBack(string version) => Add($"downgrade: {{ zone: {List(KafkaZones)}, only: kafka, to: {version} }}");

    // Strimzi goes on while a partition could not lose one more.
    private string Wait => platform.Wait == UpgradeWait.MinimumInSync ? ", wait: nothing" : "";

    // Only a team that restarts the nodes itself can choose the order that avoids Kafka's hang.
    private string Takeover => platform == UpgradePlatform.Kafka ? ", takeover: full-in-sync, hang: restart" : ", hang: restart";

    private bool IsMigrated => _migration == MigrationStage.Done;

    private List<string> ZooKeeperZones => [.. topology.Ensemble.Select(node => node.Zone).Distinct()];

    // The new controllers are where ZooKeeper's voters were, perhaps in a zone without a broker.
    private List<string> KafkaZones => IsMigrated ? [.. _zones.Union(topology.Voters.Select(voter => voter.Zone))] : _zones;

    private void Write(UpgradeStage stage, bool withLoss)
    {
        var line = UpgradeRoute.LineOf(stage.To);
        switch (stage.Work)
        {
            case UpgradeWork.Software:
                Roll(target => $"upgrade: {{ {target}, to: {stage.To}{Wait} }}", withLoss);
                return;
            case UpgradeWork.Protocol:
                Roll(target => $"restart: {{ {target}, settings: {{ inter.broker.protocol.version: \"{line}\" }}{Wait} }}", withLoss);
                return;
            case UpgradeWork.Finalize:
                Add($"finalize: {{ metadata: \"{line}\" }}");
                return;
            case UpgradeWork.End:
                Migrate(MigrationStage.Done);
                Add($"stop: {{ zone: {List(ZooKeeperZones)}, only: zookeeper }}", then: Written);
                break;
            case UpgradeWork.Bridge when platform.Ways.ContainsKey(UpgradeWork.KRaft):
                Migrate(MigrationStage.Bridge);
                break;
            default:
                Migrate(MigrationStage.KRaft);
                break;
        }

        if (withLoss)
        {
            Lose();
        }
    }

    private void Roll(Func<string, string> step, bool withLoss)
    {
        if (!withLoss || _zones.Count < 2)
        {
            Add(step(KafkaIn(KafkaZones)));
            return;
        }

        Add(step(KafkaIn([_zones[0]])));
        Lose();
        Add(step(KafkaIn([.. KafkaZones.Skip(1)])));
    }

    // Controllers that wait with a later release have no part in the stages that bring the brokers to it.
    private string KafkaIn(List<string> zones)
    {
        var brokers = topology.Brokers.Where(broker => zones.Contains(broker.Zone)).Select(broker => broker.Name);
        return ControllerVersion is null || IsMigrated ? $"zone: {List(zones)}, only: kafka" : $"node: {List([.. brokers])}";
    }

    // Another zone each time; it comes back when the rest can be written again by itself.
    private void Lose()
    {
        var zone = YamlText.Word(_zones[++_lost % _zones.Count]);
        var target = IsMigrated ? $"{{ zone: {zone}, only: kafka }}" : $"{{ zone: {zone} }}";
        Add($"kill: {target}", then: Written);
        Add($"start: {target}");
    }

    private void Add(string step, string then = InSync)
    {
        var begin = _count == 0 ? "after: 5s" : $"when: {_when}, within: {_within}";
        _text.Append("  - { ").Append(begin).Append(", ").Append(step).Append(" }\n");
        _when = then;
        _count++;
    }

    // A wait that outlasts an election and a session, wherever the metadata is by then, is a hang.
    internal static string WithinOf(Topology before)
    {
        Topology[] modes = before.Kafka is { } kafka
            ? [before, before with { Kafka = kafka with { Metadata = MetadataMode.KRaft } }]
            : [before];
        var failover = modes.Max(mode =>
        {
            var settings = ClusterSettings.Of(mode);
            return Bounds.Election(mode, settings, silent: false) + Bounds.Expiry(mode, settings, elected: false);
        });
        return string.Create(CultureInfo.InvariantCulture, $"{Math.Ceiling((failover + Allowance).TotalSeconds)}s");
    }

    private static string List(List<string> names) => YamlText.List(names.Select(YamlText.Word));
}
