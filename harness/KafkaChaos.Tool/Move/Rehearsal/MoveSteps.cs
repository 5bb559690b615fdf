namespace KafkaChaos.Tool;

/// <summary>The steps of a run that belong to one row of its table.</summary>
/// <param name="Title">Of the row.</param>
/// <param name="First">The index of the first.</param>
/// <param name="Last">The index of the last.</param>
/// <param name="LostZone">The zone that dies in them; null if none does.</param>
internal sealed record MoveRow(string Title, int First, int Last, string? LostZone = null);

/// <summary>Makes a step of each stage of a runbook, which carries the stage's own actions.</summary>
/// <param name="topology">Today's.</param>
/// <param name="runbook">With at least one stage.</param>
internal sealed class MoveSteps(Topology topology, Runbook runbook)
{
    // Far below what the load writes, so that the copying is still under way when the zone dies.
    private const long Trickle = 1_000;

    // The load begins early, so that a reassignment finds records to copy.
    private static readonly TimeSpan Lead = TimeSpan.FromSeconds(5);
    private static readonly Condition Written = new Condition.WritesSucceed();

    private readonly TimeSpan _timeout = RehearsalScenario.TimeoutOf(topology);
    private readonly Condition _healthy = topology.Brokers.Any() ? new Condition.FullInSync() : new Condition.QuorumWhole();
    private readonly List<Step> _steps = [];
    private readonly List<MoveRow> _rows = [];
    private readonly List<string> _lost = [];

    public IReadOnlyList<Step> Steps => _steps;

    public IReadOnlyList<MoveRow> Rows => _rows;

    /// <summary>Every stage, and then the power loss of each site that the wanted layout can lose.</summary>
    public MoveSteps WholeWay()
    {
        EachStage((number, stage) => Follow(number, stage.Step, ActionsOf(stage)));
        foreach (var (site, _) in runbook.Sites.Where(site => site.IsExpendable))
        {
            Add(_healthy, Fault.PowerOff, Target.Site(site));
            Add(Written, Fault.PowerOn, Target.Site(site));
            _rows.Add(new($"Then site {site} loses power", _steps.Count - 2, _steps.Count - 1));
        }

        return this;
    }

    /// <summary>A zone dies in each stage that the runbook says can lose one.</summary>
    public MoveSteps WithLosses() => EachStage((number, stage) =>
    {
        var actions = ActionsOf(stage);
        var copying = actions.FindIndex(action => action is Instruction.Shell { BeginsCopying: true });
        var before = runbook.Stages.ElementAtOrDefault(number - 2)?.ExpendableZones ?? runbook.ExpendableZones;
        if (copying >= 0 && Choose(stage.ExpendableZones.Intersect(before)) is { } midway)
        {
            Follow(number, stage.Step with { Options = new FaultOptions.Reassignment([], Trickle, Waits: false) }, actions[..(copying + 1)]);
            Lose(midway, when: Written);

            // The runbook says to run that command again for another throttle.
            Follow(stage.Step, new($"stage {number}", actions[copying..], NoFiles), new Condition.EveryNodeServes());
            return;
        }

        Follow(number, stage.Step, actions);
        if (Choose(stage.ExpendableZones) is { } zone)
        {
            Lose(zone, when: _healthy);
        }
    });

    /// <summary>Each stage that has a rollback goes forward, back, and forward again.</summary>
    public MoveSteps WithRollbacks() => EachStage((number, stage) =>
    {
        Follow(number, stage.Step, ActionsOf(stage));
        if (stage.RollbackStep is { } back)
        {
            Follow(back, new($"the rollback of stage {number}", stage.Rollback, NoFiles));
            Follow(stage.Step, new($"stage {number} after its rollback", ActionsOf(stage), NoFiles));
        }
    });

    private static Dictionary<string, string> NoFiles => [];

    private static List<Instruction> ActionsOf(MoveStage stage) => [.. stage.Do, .. stage.Verify];

    private MoveSteps EachStage(Action<int, MoveStage> take)
    {
        foreach (var (index, stage) in runbook.Stages.Index())
        {
            var (first, losses) = (_steps.Count, _lost.Count);
            take(index + 1, stage);
            _rows.Add(new($"{index + 1}. {stage.Title}", first, _steps.Count - 1, _lost.ElementAtOrDefault(losses)));
        }

        return this;
    }

    // A stage follows the one before it at once. Only the end of a loss is waited for, which no runbook knows of.
    private void Follow(int number, StageStep change, List<Instruction> actions)
    {
        var files = change.Fault == Fault.Reassign ? runbook.Files : NoFiles;
        var part = number == 1
            ? new RunbookPart("stage 0 or 1", [.. runbook.Checks, .. actions], files)
            : new RunbookPart($"stage {number}", actions, files);
        Follow(change, part, _steps is [.., { Fault: Fault.Start }] ? _healthy : null);
    }

    private void Follow(StageStep change, RunbookPart part, Condition? when = null)
    {
        Add(when, change.Fault, Target.Node([.. change.Nodes.Select(node => node.Name)]));
        _steps[^1] = _steps[^1] with { Options = change.Options, Runbook = part };
    }

    // The one that was lost longest ago, or never.
    private string? Choose(IEnumerable<string> zones) => zones.MinBy(_lost.LastIndexOf);

    private void Lose(string zone, Condition when)
    {
        _lost.Add(zone);
        Add(when, Fault.Kill, Target.Zone(zone));
        Add(Written, Fault.Start, Target.Zone(zone));
    }

    private void Add(Condition? when, Fault fault, Target target) => _steps.Add(
        new(null, _steps.Count == 0 ? Lead : TimeSpan.Zero, fault, target) { When = when is null ? null : new(when, _timeout) });
}
