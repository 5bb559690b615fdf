using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Runs;

/// <summary>Makes the steps of an upgrade.</summary>
/// <param name="topology">Of the cluster.</param>
/// <param name="platform">Who is to carry it out.</param>
internal sealed class UpgradeSteps(Topology topology, UpgradePlatform platform)
{
    private static readonly Condition InSync = new Condition.FullInSync();
    private static readonly Condition Written = new Condition.WritesSucceed();
    private static readonly TimeSpan Lead = TimeSpan.FromSeconds(5);

    private readonly TimeSpan _timeout = RehearsalScenario.TimeoutOf(topology);
    private readonly List<string> _zones = [.. topology.Zones.Select(zone => zone.Name).Where(zone => topology.Nodes.Any(node => node.Zone == zone && node.Kind == NodeKind.Kafka))];
    private readonly List<Step> _steps = [];
    private readonly List<StageSteps> _stages = [];
    private int _lost;
    private MigrationStage _migration;

    // What the next step waits for.
    private Condition _when = InSync;

    public IReadOnlyList<Step> Steps => _steps;

    /// <summary>The release of the waiting controllers, if the brokers reach it only by the first stages.</summary>
    public string? ControllerVersion { get; init; }

    public IReadOnlyList<string> NotChecked => platform == UpgradePlatform.Strimzi
        ? ["This rehearsal left out the upgrades of the operator, and the releases of Kafka that only the operator needs."]
        : [];

    /// <summary>Which steps do what.</summary>
    public IReadOnlyList<StageSteps> Stages => _stages;

    /// <summary>ZooKeeper before everything else, as Kafka's manual wants it.</summary>
    public void UpgradeZooKeeper(string to)
    {
        var release = new Release(NodeKind.ZooKeeper, to);
        if (VersionRule.NeedsSnapshot.Holds(topology.ZooKeeper!.Version))
        {
            Add(Fault.Upgrade, ZooKeepers, Replacement(release));
            return;
        }

        Add(Fault.Upgrade, ZooKeepers, Setting(VersionRule.TrustEmptySnapshot, "true") with { To = release });
        Add(Fault.Restart, ZooKeepers, Setting(VersionRule.TrustEmptySnapshot, "false"));
    }

    /// <summary>One stage.</summary>
    /// <param name="stage">Which.</param>
    /// <param name="withLoss">Whether a zone is lost when half of it is done.</param>
    public void Take(UpgradeStage stage, bool withLoss)
    {
        var first = _steps.Count;
        Write(stage, withLoss);
        _stages.Add(new(stage, first, _steps.Count - 1));
    }

    /// <summary>Through every stage between, which some platforms take without being asked.</summary>
    public void Migrate(MigrationStage to)
    {
        while (_migration != to)
        {
            var takesOver = _migration == MigrationStage.ZooKeeper;
            _migration += to > _migration ? 1 : -1;
            Add(Fault.Migrate, Target.Node(), new FaultOptions.Migration(_migration, Rolling.NodeByNode, WaitsForInSync)
            {
                // Only a team that restarts the nodes itself can choose the order that avoids Kafka's hang.
                TakesOverInSync = takesOver && platform == UpgradePlatform.Kafka,
                RestartsHungBroker = takesOver,
            });
        }
    }

    public void GoBack(string version) => Add(
        Fault.Downgrade, In(KafkaZones, NodeKind.Kafka), Replacement(new(NodeKind.Kafka, version)) with { WaitForInSync = true });

    // Strimzi goes on while a partition could not lose one more.
    private bool WaitsForInSync => platform.Wait != UpgradeWait.MinimumInSync;

    private bool IsMigrated => _migration == MigrationStage.Done;

    private Target ZooKeepers => In(topology.Ensemble.Select(node => node.Zone).Distinct(), NodeKind.ZooKeeper);

    // The new controllers are where ZooKeeper's voters were, perhaps in a zone without a broker.
    private List<string> KafkaZones => IsMigrated ? [.. _zones.Union(topology.Voters.Select(voter => voter.Zone))] : _zones;

    private void Write(UpgradeStage stage, bool withLoss)
    {
        var line = UpgradeRoute.LineOf(stage.To);
        switch (stage.Work)
        {
            case UpgradeWork.Software:
                Roll(Fault.Upgrade, Replacement(new(NodeKind.Kafka, stage.To)), withLoss);
                return;
            case UpgradeWork.Protocol:
                Roll(Fault.Restart, Setting(UpgradeRoute.ProtocolVersion, $"{line}"), withLoss);
                return;
            case UpgradeWork.Finalize:
                Add(Fault.Finalize, Target.Node(), new FaultOptions.Finalization($"{line}"));
                return;
            case UpgradeWork.End:
                Migrate(MigrationStage.Done);
                Add(Fault.Stop, ZooKeepers, then: Written);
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

    private void Roll(Fault fault, FaultOptions options, bool withLoss)
    {
        if (!withLoss || _zones.Count < 2)
        {
            Add(fault, KafkaIn(KafkaZones), options);
            return;
        }

        Add(fault, KafkaIn([_zones[0]]), options);
        Lose();
        Add(fault, KafkaIn([.. KafkaZones.Skip(1)]), options);
    }

    // Controllers that wait with a later release have no part in the stages that bring the brokers to it.
    private Target KafkaIn(List<string> zones)
    {
        var brokers = topology.Brokers.Where(broker => zones.Contains(broker.Zone)).Select(broker => broker.Name);
        return ControllerVersion is null || IsMigrated ? In(zones, NodeKind.Kafka) : Target.Node([.. brokers]);
    }

    // Another zone each time; it comes back when the rest can be written again by itself.
    private void Lose()
    {
        var target = In([_zones[++_lost % _zones.Count]], IsMigrated ? NodeKind.Kafka : null);
        Add(Fault.Kill, target, then: Written);
        Add(Fault.Start, target);
    }

    private void Add(Fault fault, Target target, FaultOptions? options = null, Condition? then = null)
    {
        var step = new Step(null, TimeSpan.Zero, fault, target) { Options = options };
        _steps.Add(_steps.Count == 0 ? step with { After = Lead } : step with { When = new(_when, _timeout) });
        _when = then ?? InSync;
    }

    private FaultOptions.Replacement Replacement(Release? to) => new(Rolling.NodeByNode, WaitsForInSync, to);

    private FaultOptions.Replacement Setting(string key, string value) =>
        Replacement(null) with { Settings = new Dictionary<string, string> { [key] = value } };

    private static Target In(IEnumerable<string> zones, NodeKind? only) => Target.Zone([.. zones]) with { Only = only };
}
