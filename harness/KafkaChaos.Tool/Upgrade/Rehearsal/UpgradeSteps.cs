namespace KafkaChaos.Tool;

/// <summary>Cuts the instructions of an upgrade's stages into steps, and adds nothing but the loss of zones.</summary>
/// <param name="topology">Of the cluster.</param>
/// <param name="all">The stages of its runbook.</param>
internal sealed class UpgradeSteps(Topology topology, List<UpgradeStage> all)
{
    private static readonly Condition Written = new Condition.WritesSucceed();
    private static readonly TimeSpan Lead = TimeSpan.FromSeconds(5);

    private readonly TimeSpan _timeout = RehearsalScenario.TimeoutOf(topology);
    private readonly Condition _healthy = topology.Brokers.Any() ? new Condition.FullInSync() : new Condition.QuorumWhole();
    private readonly List<Step> _steps = [];
    private readonly List<StageSteps> _stages = [];
    private int _lost;

    public IReadOnlyList<Step> Steps => _steps;

    /// <summary>Which steps do what.</summary>
    public IReadOnlyList<StageSteps> Stages => _stages;

    private bool IsMigrated => _steps.Exists(step => step.Options is FaultOptions.Migration { To: MigrationStage.Done });

    /// <param name="stages">In their order.</param>
    /// <param name="withLoss">Whether a zone is lost in each: amid its restarts, or after a stage of a migration.</param>
    public UpgradeSteps Take(IEnumerable<UpgradeStage> stages, bool withLoss = false)
    {
        foreach (var stage in stages)
        {
            var first = _steps.Count;
            Take(stage, $"stage {all.IndexOf(stage) + 1}", withLoss);
            _stages.Add(new(stage, first, _steps.Count - 1));
        }

        return this;
    }

    public UpgradeSteps RollBack(IEnumerable<UpgradeStage> stages)
    {
        foreach (var stage in stages.Reverse())
        {
            var title = $"the rollback of stage {all.IndexOf(stage) + 1}";
            if (stage.Migration is { } reached)
            {
                Migrate(reached - 1, title, stage.Rollback);
            }
            else
            {
                Rounds(stage.Rollback).ForEach(round => Roll(Fault.Downgrade, stage, title, round));
            }
        }

        return this;
    }

    // Each round ends with its rolling restart.
    private static List<List<Instruction>> Rounds(IEnumerable<Instruction> actions)
    {
        List<List<Instruction>> rounds = [];
        foreach (var action in actions)
        {
            if (rounds is [] or [.., [.., Instruction.Restart]])
            {
                rounds.Add([]);
            }

            rounds[^1].Add(action);
        }

        return rounds;
    }

    private void Take(UpgradeStage stage, string title, bool withLoss)
    {
        if (stage.Work == UpgradeWork.Finalize)
        {
            var line = new FaultOptions.Finalization($"{UpgradeRoute.LineOf(stage.To)}");
            var raise = stage.Actions.TakeWhile(action => action is not Instruction.Edit).ToList();
            Follow(Fault.Finalize, [], line, title, raise);
            Rounds(stage.Actions.Skip(raise.Count)).ForEach(round => Roll(Fault.Upgrade, stage, title, round));
        }
        else if (stage.Migration is { } next)
        {
            Migrate(next, title, stage.Actions);
            LoseZone(stage, withLoss);
        }
        else
        {
            Replace(stage, title, withLoss);
        }
    }

    // The zone dies when one of the servers or brokers has the new release, and the others don't.
    private void Replace(UpgradeStage stage, string title, bool withLoss)
    {
        var rounds = Rounds(stage.Actions);
        var mixed = stage.Work == UpgradeWork.ZooKeeper ? 0 : rounds.Count - 1;
        if (withLoss && rounds[mixed] is [.. var before, Instruction.Restart { Nodes: [var first, _, ..] } restart])
        {
            rounds[mixed] = [.. before, restart with { Nodes = [first], Modes = null, Controller = null, Election = null }];
            var modes = restart.Modes is { } ofAll ? ofAll with { Lines = [.. ofAll.Lines.Skip(1)] } : null;
            rounds.Insert(mixed + 1, [restart with { Nodes = [.. restart.Nodes.Skip(1)], Modes = modes }]);
        }

        foreach (var (index, round) in rounds.Index())
        {
            Roll(Fault.Upgrade, stage, title, round);
            LoseZone(stage, withLoss && index == mixed);
        }
    }

    // The options only tell the checks what the instructions change. No check needs the addresses.
    private void Roll(Fault change, UpgradeStage stage, string title, List<Instruction> round)
    {
        var restart = (Instruction.Restart)round[^1];
        var release = restart.Release is { } version ? new Release(stage.Software, version) : null;
        var lines = round.OfType<Instruction.Edit>().SelectMany(edit => edit.Lines)
            .Where(line => !line.StartsWith(MigrationSettings.BootstrapServers, StringComparison.Ordinal));
        var options = new FaultOptions.Replacement(Rolling.NodeByNode, WaitForInSync: true, release)
        {
            Settings = JavaProperties.Parse(string.Join('\n', lines)) is { Count: > 0 } settings ? settings : null,
        };
        Follow(release is null ? Fault.Restart : change, restart.Nodes, options, title, round);
    }

    private void Migrate(MigrationStage to, string title, IReadOnlyList<Instruction> actions)
    {
        var options = new FaultOptions.Migration(to, Rolling.NodeByNode, WaitForInSync: true)
        {
            RestartsHungBroker = actions.OfType<Instruction.Start>().Any(),
        };

        // The checks must know that the migration is over before ZooKeeper stops.
        var stop = actions[^1] as Instruction.Stop;
        Follow(Fault.Migrate, [], options, title, [.. actions.SkipLast(stop is null ? 0 : 1)]);
        if (stop is not null)
        {
            Add(Fault.Stop, Target.Node([.. stop.Nodes]));
        }
    }

    // It is another zone each time. It comes back when the rest takes writes by itself.
    private void LoseZone(UpgradeStage stage, bool isDue)
    {
        if (isDue)
        {
            var zones = topology.Nodes.Where(node => node.Kind == stage.Software)
                .Select(node => node.Zone).Distinct().ToList();
            var target = Target.Zone(zones[++_lost % zones.Count]) with { Only = IsMigrated ? NodeKind.Kafka : null };
            Add(Fault.Kill, target);
            Add(Fault.Start, target);
        }
    }

    private void Follow(
        Fault fault, IReadOnlyList<string> nodes, FaultOptions options, string title, IReadOnlyList<Instruction> actions)
    {
        Add(fault, Target.Node([.. nodes]));
        _steps[^1] = _steps[^1] with { Options = options, Runbook = new(title, actions, new Dictionary<string, string>()) };
    }

    private void Add(Fault fault, Target target)
    {
        var step = new Step(null, TimeSpan.Zero, fault, target);
        var awaited = _steps is [.., { Fault: Fault.Kill or Fault.Stop }] ? Written : _healthy;
        _steps.Add(_steps.Count == 0 ? step with { After = Lead } : step with { When = new(awaited, _timeout) });
    }
}
