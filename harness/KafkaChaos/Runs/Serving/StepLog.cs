using System.Collections.Immutable;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>A step whose fault still holds.</summary>
/// <param name="Index">Its place in the scenario, from 0.</param>
/// <param name="Fault">What it did.</param>
/// <param name="Name">What the request called it; null if nothing.</param>
/// <param name="Nodes">Those that still have the fault.</param>
internal sealed record OpenStep(int Index, Fault Fault, string? Name, IReadOnlyList<string> Nodes)
{
    /// <summary>From whom it isolates its nodes; empty for a firewall, and for any other fault.</summary>
    public IReadOnlyList<Peers> From { get; init; } = [];

    /// <summary>By node, when an undo was requested that is not proved yet.</summary>
    public Dictionary<string, TimeSpan?> Undone { get; init; } = [];
}

/// <summary>A step that the language accepts as the next one.</summary>
/// <param name="Step">As the scenario will have it.</param>
/// <param name="Name">What the request called it; null if nothing.</param>
internal sealed record ValidStep(Step Step, string? Name);

/// <summary>The steps of a session so far, kept as a scenario that can be run again.</summary>
/// <remarks>One caller at a time may use it. Any thread may use <see cref="Open"/>, <see cref="Follow"/> and
/// <see cref="ReadWait"/>.</remarks>
internal sealed class StepLog(ScenarioDraft draft)
{
    private const int MaxNameLength = 20;

    private readonly ReplayTimes _times = new(draft.With([]).Required.Topology);
    private readonly FaultLedger _faults = new();
    private ImmutableList<string?> _givenNames = [];

    // Each test may use the same name again, but the names of a scenario are unique.
    private readonly Dictionary<string, string> _scenarioNames = [];
    private ImmutableList<Step> _steps = [];

    public int Count => _steps.Count;

    public string ScenarioText => new StoredScenario(new()).Of(draft.With(_steps).Text);

    public IReadOnlyList<OpenStep> Open => WithLedger(faults => faults.Open
        .GroupBy(fault => fault.Action, Describe)
        .ToList());

    /// <summary>Reads a request as the next step. It changes nothing.</summary>
    /// <exception cref="ScenarioException">The language refuses it.</exception>
    public ValidStep Read(YamlMap request)
    {
        var name = (YamlEdit.ValueOf(request, "as") as YamlScalar)?.Value;
        var renamed = MapScalars(request, "same-as", earlier => _scenarioNames.GetValueOrDefault(earlier, earlier));
        renamed = MapScalars(renamed, "as", given => Open.Any(open => open.Name == given) ? _scenarioNames[given] : Unique(given));
        var read = draft.With(_steps, YamlEdit.Set(renamed, "after", _ => StepJson.Word("0s")));
        var step = Validated(read);
        if (step.Fault == Fault.NewAddress && NotYet.Of(read.Required) is [_, ..] limits)
        {
            throw new ScenarioException(limits);
        }

        // A name lets a later undo follow the step to whichever node a replay finds.
        var needsName = step.Name is null && FaultKind.Of(step.Fault).Undo is not null && MayDifferInReplay(step);
        return new(needsName ? step with { Name = Unique($"step-{Count + 1}") } : step, name);
    }

    /// <summary>Reads the undo of some nodes' faults as the next step. It changes nothing.</summary>
    /// <exception cref="ScenarioException">The language refuses it.</exception>
    public ValidStep Read(Fault undo, IReadOnlyList<string> nodes)
    {
        // The undo calls the nodes what their fault did, such as a site.
        var target = Open.Where(open => NodesOf(open.Index)!.ToHashSet().SetEquals(nodes))
            .Select(open => _steps[open.Index].Target)
            .FirstOrDefault(earlier => earlier is Target.Zones or Target.Domains, new Target.Nodes(nodes));
        return new(Validated(draft.With([.. _steps, new Step(null, TimeSpan.Zero, undo, target)])), null);
    }

    /// <summary>Reads a request's <c>when</c> and <c>within</c>, as those of a step that any topology can take.</summary>
    /// <exception cref="ScenarioException">The language refuses them.</exception>
    public Await ReadWait(YamlMap request)
    {
        var anyNode = YamlEdit.Set(YamlEdit.Map(null), "random", _ => StepJson.Word("node"));
        var step = Validated(draft.With([], YamlEdit.Set(request, "kill", _ => anyNode)));
        const string TooShort = "a moment is over before your next request comes; aim at it in a scenario's step";
        return step.Moment is null ? step.When! : throw new ScenarioException([Problem.Of(StepJson.Source, TooShort)]);
    }

    /// <summary>Adds the step that was read last.</summary>
    /// <param name="next">That step.</param>
    /// <param name="nodes">Those that it goes to.</param>
    /// <param name="after">The time since the step before.</param>
    /// <returns>The scenario so far.</returns>
    public ReadResult Add(ValidStep next, IReadOnlyList<string> nodes, TimeSpan after)
    {
        var undoes = Open.Any(open => Undoes(next.Step, open) && open.Nodes.Intersect(nodes).Any());
        var step = _times.Take(next.Step, after, isInOutage: Open.Count > 0, undoes);
        var replayable = Replayable(step, nodes);
        var read = draft.With(replayable);
        _steps = read.Scenario is null ? _steps.Add(step) : replayable;
        _givenNames = _givenNames.Add(next.Name);
        if (next.Name is not null)
        {
            _scenarioNames[next.Name] = step.Name!;
        }

        return read.Scenario is null ? draft.With(_steps) : read;
    }

    /// <summary>Takes the next event of the run.</summary>
    public void Follow(HistoryEvent recorded)
    {
        lock (_faults)
        {
            _faults.Add(recorded);
        }
    }

    /// <inheritdoc cref="FaultLedger.Reconcile"/>
    public void Reconcile(NodeStates actual) => WithLedger(faults => faults.Reconcile(actual));

    /// <summary>The nodes that a step went to; null if it was never requested.</summary>
    public IReadOnlyList<string>? NodesOf(int step) => WithLedger(faults => faults.Step(step)?.Nodes);

    /// <summary>A condition has come true, which the next fault of a replay must wait for, too.</summary>
    public void NoteAwaited(Condition condition) => _times.Awaited = Count > 0 ? condition : null;

    /// <summary>The same of the cluster's recovery.</summary>
    public void NoteRecovered() => NoteAwaited(_times.Recovered);

    private static Step Validated(ReadResult read) => read.Scenario?.Steps[^1] ?? throw new ScenarioException(
    [
        .. read.Problems.Where(problem => problem.Severity == Severity.Error)
            .Select(problem => problem with { File = StepJson.Source, Line = 0, Column = 0 }),
    ]);

    private static bool MayDifferInReplay(Step step) => step.Target.IsLookedUp || step.Target.Innermost is Target.SameAs;

    private static bool Undoes(Step step, OpenStep open)
    {
        var (later, earlier) = (FaultKind.Of(step.Fault), FaultKind.Of(open.Fault));
        return later.IsUndo ? later.Ends(earlier) : (later.Revives & earlier.Enters) != 0;
    }

    private static YamlMap MapScalars(YamlMap map, string key, Func<string, string> change) => map with
    {
        Entries =
        [
            .. map.Entries.Select(entry => entry.Value switch
            {
                YamlScalar text when entry.Key.Value == key => entry with { Value = text with { Value = change(text.Value) } },
                YamlMap inner => entry with { Value = MapScalars(inner, key, change) },
                _ => entry,
            }),
        ],
    };

    private T WithLedger<T>(Func<FaultLedger, T> use)
    {
        lock (_faults)
        {
            return use(_faults);
        }
    }

    private OpenStep Describe(FaultAction step, IEnumerable<FaultEntry> open) =>
        new(step.Step, step.Fault, _givenNames[step.Step], [.. open.Select(fault => fault.Node)])
        {
            From = step.Request.IsFirewall ? [] : step.Request.From ?? [],
            Undone = open.ToDictionary(fault => fault.Node, fault => fault.Undone),
        };

    private string Unique(string name) => Enumerable.Range(1, int.MaxValue)
        .Select(number => number == 1 ? name : WithSuffix(name, $"-{number}"))
        .Except(_steps.Select(step => step.Name))
        .First()!;

    private static string WithSuffix(string name, string suffix) =>
        name[..Math.Min(name.Length, MaxNameLength - suffix.Length)] + suffix;

    // In a replay another node may hold a role, so an undo that names today's holder would miss it.
    private ImmutableList<Step> Replayable(Step step, IReadOnlyList<string> nodes)
    {
        var undone = Open
            .Where(open => !MayDifferInReplay(step) && Undoes(step, open))
            .Where(open => _steps[open.Index].Fault == open.Fault)
            .Where(open => MayDifferInReplay(_steps[open.Index]) && open.Nodes.Intersect(nodes).Any())
            .Select(open => open.Index)
            .ToList();
        if (undone is [var only] && NodesOf(only)!.ToHashSet().SetEquals(nodes))
        {
            return _steps.Add(step with { Target = new Target.SameAs(_steps[only].Name!) });
        }

        // The undo is not that of one step, so those steps name their nodes instead of the role.
        var pinned = undone.Aggregate(
            _steps, (steps, index) => steps.SetItem(index, steps[index] with { Target = new Target.Nodes(NodesOf(index)!) }));
        return pinned.Add(step);
    }
}
