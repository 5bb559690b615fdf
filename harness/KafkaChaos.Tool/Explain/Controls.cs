using static KafkaChaos.Scenarios.YamlEdit;

namespace KafkaChaos.Tool.Explain;

/// <summary>A scenario that differs from the first run's in one thing.</summary>
/// <param name="Kind">What it is for.</param>
/// <param name="Change">What differs, such as <c>with replication 3</c>.</param>
/// <param name="Read">Without a scenario if that can't be.</param>
/// <param name="Steps">As it has them.</param>
internal sealed record Control(ControlKind Kind, string Change, ReadResult Read, IReadOnlyList<ScriptStep> Steps)
{
    /// <summary>Where its faults go, such as <c>site west</c>; null unless it tries a placement.</summary>
    public string? Place { get; init; }

    public string Label => Place is null ? Change : $"{Change}, faults in {Place}";
}

/// <summary>Makes the scenarios that <c>explain</c> runs.</summary>
internal sealed class Controls
{
    private readonly ExplainedRun _first;
    private readonly RunScript _script;
    private readonly List<ScriptStep> _written;
    private readonly List<ScriptStep> _aimed;
    private readonly IReadOnlyList<int>? _stepsOfWhy;

    public Controls(ExplainedRun first)
    {
        _first = first;
        Aim = new(first);
        _script = new(first);
        _written = _script.Steps();
        _aimed = Aim.Aim(_written);
        _stepsOfWhy = first.Judgement.Summary?.Steps;
    }

    public FaultAim Aim { get; }

    public Control Repeat => Make(ControlKind.Repeat, "as it was", "as-it-was", Change.None, Topology, _aimed);

    private Topology Topology => _first.Scenario.Topology;

    /// <summary>For each fault, the scenario without it.</summary>
    public IEnumerable<(FaultEffect Fault, Control Control)> WithoutEachFault() =>
        from entry in _aimed.Index()
        where entry.Item.IsFault
        let omission = StepEditor.Without(_aimed, entry.Index)
        let label = $"without {Names.And(omission.Omitted.Select(step => $"{Number(step)} ({step.Kind.Key})"))}"
        let name = $"without-{Number(entry.Item).Replace(' ', '-')}"
        let fault = new FaultEffect(entry.Item.Index + 1, $"the {entry.Item.Kind.Noun} ({Number(entry.Item)})")
        {
            IsInWhy = entry.Item.Index is { } index ? _stepsOfWhy?.Contains(index + 1) : null,
        }
        select (fault, Make(ControlKind.WithoutFault, label, name, Change.None, Topology, omission.Steps));

    /// <summary>The scenario with a fix. A placement has one for each of its sites.</summary>
    public IReadOnlyList<Control> With(Change fix)
    {
        var (layout, steps) = MakeRoom(fix.Apply(Topology), fix.Apply(_aimed, Topology));
        var label = $"with {fix.Label}";
        if (!fix.IsPlacement)
        {
            return [Make(ControlKind.Fix, label, "with-a-fix", fix, layout, steps)];
        }

        var places = new FaultPlaces(Topology, layout, steps);
        var controls = places.Turns.Select(turn =>
            Make(ControlKind.Fix, label, "with-a-fix", fix, layout, places.At(turn)) with { Place = places.Describe(turn) });

        // A fault can't go to a place whose only node another fault has killed by its name.
        return [.. controls.Where((control, turn) => turn == 0 || control.Read.Scenario is not null)];
    }

    /// <summary>The user's own scenario with a fix and nothing else, and how it differs.</summary>
    /// <param name="fix">What changes.</param>
    /// <param name="stopped">What still had an outage with the fix, which the scenario then names.</param>
    public (ReadResult Read, IReadOnlyList<string> Difference) Fixed(Change fix, MayStop? stopped = null)
    {
        var (layout, steps) = MakeRoom(fix.Apply(Topology), fix.Apply(_written, Topology));
        if (fix.IsPlacement)
        {
            var places = new FaultPlaces(Topology, layout, steps);
            steps = places.At(places.Turns.First());
        }

        var label = $"with {fix.Label}";
        var hasSameSteps = steps.SequenceEqual(_written);
        var read = ScenarioVariant.Read(_first.Read, label, root =>
            Allowing(Edit(Map(root), fix, layout, hasSameSteps ? null : steps), stopped ?? MayStop.Nothing));
        var (before, stored) = (ScenarioVariant.Read(_first.Read, label, root => root), new StoredScenario(read.Secrets));
        return (read, LineDifference.Of(stored.Of(before.Text), stored.Of(read.Text)));
    }

    /// <summary>How many brokers a fix needs besides its own, because a reassignment would lack them.</summary>
    public int BrokersForReassignment(Change fix)
    {
        var layout = fix.Apply(Topology);
        return MakeRoom(layout, _written).Layout.Nodes.Count - layout.Nodes.Count;
    }

    /// <summary>Adds the brokers that a reassignment lacks once topics have more replicas. It still leaves the same ones.</summary>
    private static (Topology Layout, List<ScriptStep> Steps) MakeRoom(Topology layout, List<ScriptStep> steps)
    {
        var moves = steps.FindAll(step => step is { Step.Fault: Fault.Reassign, Nodes.Count: > 0 });
        var missing = layout.Topics.Max(topic => (int?)topic.Replication) - moves.Min(step => (int?)step.Nodes.Count);
        if (missing is not > 0 || moves.Exists(step => step.Step.Options is FaultOptions.Reassignment { Topics.Count: > 0 }))
        {
            return (layout, steps);
        }

        var (zone, lastId) = (layout.NodeNamed(moves[0].Nodes[^1]).Zone, layout.Nodes.Max(node => node.Id));
        var added = Enumerable.Range(lastId + 1, missing.Value)
            .Select(id => new Node($"added-{id}", NodeKind.Kafka, id, zone)).ToList();
        return (layout with { Nodes = [.. layout.Nodes, .. added] }, steps.ConvertAll(Extend));

        ScriptStep Extend(ScriptStep step) => moves.Contains(step) && step.Step.Target is Target.Nodes named
            ? step.Aimed(named with { Names = [.. named.Names, .. added.Select(node => node.Name)] })
            : step;
    }

    private string Number(ScriptStep step) => step.Index is { } index
        ? $"step {index + 1}"
        : $"service step {_first.Scenario.Service!.Steps.TakeWhile(other => !ReferenceEquals(other, step.OfService)).Count() + 1}";

    // The steps' times may have changed, so the deadline no longer fits them.
    private Control Make(ControlKind kind, string label, string name, Change fix, Topology layout, IReadOnlyList<ScriptStep> steps)
    {
        var named = _first.Read with { Scenario = _first.Scenario with { Name = name } };
        var measured = _first.Scenario.Service is null ? MayStop.WholeCluster : MayStop.Anything;
        var read = ScenarioVariant.Read(named, label, root =>
            Allowing(Without(Edit(Map(root), fix, Aim.Place(layout), steps), "deadline"), measured));
        return new(kind, label, Aim.FavorLeader(read), steps);
    }

    // Outages are what these runs compare. But a scenario that demands a recovery goes on demanding it.
    private YamlMap Allowing(YamlMap root, MayStop stopped) =>
        _first.Scenario.Expect is { RecoversByItself: false } stated && !stopped.IsEmpty
            ? MayStopReader.Put(root, stated.MayStop.With(stopped))
            : root;

    private YamlMap Edit(YamlMap root, Change fix, Topology layout, IReadOnlyList<ScriptStep>? steps)
    {
        if (steps is not null)
        {
            root = Set(root, RootReader.StepsKey, _ => List(steps.Select(_script.ToYaml)));
        }

        foreach (var producer in _first.Scenario.Load?.Producers ?? [])
        {
            YamlNode Change(YamlNode? text) => Edit(Map(text), producer, fix.Apply(producer));
            root = Set(root, "load", load => ValueOf(load, "producers") is null
                ? Change(load)
                : Set(Map(load), "producers", all => Set(Map(all), producer.Name, Change)));
        }

        return new TopologyEdit(Topology, layout).Apply(WithoutDemands(root));
    }

    private static YamlMap Edit(YamlMap text, ProducerLoad old, ProducerLoad now)
    {
        if ((now.Acks, now.Idempotence) != (old.Acks, old.Idempotence))
        {
            text = TopologyEdit.Put(text, "acks", now.Acks.ToString().ToLowerInvariant());
            text = TopologyEdit.Put(text, "idempotence", now.Idempotence ? "true" : "false");
        }

        return TopologyEdit.WithSettings(text, old.Settings, now.Settings);
    }

    // A scenario that asks for its damage would fail without it. Alerts need rules that a run's folder doesn't have.
    private YamlMap WithoutDemands(YamlMap root)
    {
        var stated = _first.Scenario.Expect;
        Dictionary<string, bool> isDemand = new()
        {
            ["lost"] = stated.Lost?.Allows(0) == false,
            ["duplicated"] = stated.Duplicated?.Allows(0) == false,
            ["reordered"] = stated.Reordered?.Allows(0) == false,
            ["failed"] = stated.Failed?.Allows(0) == false,
            ["unavailable-at-least"] = true,
            ["quorum"] = stated.QuorumSurvives == false,
            ["split-brain"] = stated.SplitBrain,
            ["capacity"] = stated.ExceedsCapacity,
            ["alerts"] = true,
        };
        var expect = Keep(Map(ValueOf(Keep(root, "expect", IsKept), "expect")), "producer", IsKept);
        expect = ValueOf(expect, "producer") is YamlMap { Entries.Count: 0 } ? Without(expect, "producer") : expect;
        return expect.Entries.Count == 0 ? Without(root, "expect") : Set(root, "expect", _ => expect);

        bool IsKept(string key) => !isDemand.GetValueOrDefault(key);
    }
}
