using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>What the steps did, and what KafkaChaos did without one, for a timeline.</summary>
internal sealed class StepHappenings(Trial trial, Focus focus)
{
    // A pass names each of so many faults.
    private const int FewFaults = 3;

    // A fault can still be felt for this long after its undo, while its node starts and catches up.
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(15);

    private readonly Dictionary<int, FaultSpan> _spans = FaultSpan.All(trial.History).ToDictionary(span => span.Step);

    private Topology Topology => trial.Scenario.Topology;

    private IEnumerable<FaultRequested> Requests =>
        trial.Faults.Actions.Where(action => action.Nodes.Count > 0).Select(action => action.Request);

    /// <summary>Only the steps, which can be told before a run is over.</summary>
    public IEnumerable<Happening> Requested() =>
        Requests.Where(request => request.Step >= 0).GroupBy(request => request.Step).SelectMany(OfStep);

    public IEnumerable<Happening> All(RunImpact impact)
    {
        var finalUndos = Requests.Where(request => request.Step < 0 && !trial.IsChangedByOthers);
        return
        [
            .. Requested(),
            .. finalUndos.Select(OfFinalUndo),
            .. ForcedStops.All(trial).GroupBy(stop => trial.Faults.EntryOf(stop).Action).Select(OfForcedStop),
            .. trial.History.Of<VoterErased>().Select(OfErasure),
            .. trial.History.Of<RateChanged>().Select(OfRate),
            .. trial.History.Of<ServiceFault>().Select(OfService).DistinctBy(told => (told.Text, (long)told.At.TotalSeconds)),
            .. impact.Interventions.Select(OfIntervention).OfType<Happening>(),
        ];
    }

    private Happening OfFinalUndo(FaultRequested undo) => new(
        undo.At,
        $"KafkaChaos {Deed(undo)}, because no step did",
        undo.At <= focus.Span.To ? Relevance.Effect : Relevance.Detail);

    private Happening OfForcedStop(IGrouping<FaultAction, FaultApplied> stops) => new(
        stops.Max(stop => stop.Effect),
        $"after the grace period, step {stops.Key.Step + 1} killed "
            + NodeNames.Of(Topology, [.. stops.Select(stop => stop.Node)]),
        focus.Trail.Steps.Contains(stops.Key.Step) ? Relevance.Cause : Relevance.Context);

    private static Happening OfErasure(VoterErased erased) =>
        new(erased.At, $"KafkaChaos erased the old metadata of {erased.Node}", Relevance.Detail);

    private IEnumerable<Happening> OfStep(IEnumerable<FaultRequested> requests)
    {
        // Of a rolling step, the turns of the nodes that were in the way are told, too.
        var whole = requests.First();
        var turns =
            from part in requests.Skip(1)
            where part.Fault.TakesDown() && part.Nodes.Count < whole.Nodes.Count && part.Nodes.Any(focus.Trail.Nodes.Contains)
            where part.At <= focus.Span.To && focus.Trail.Steps.Contains(part.Step)
            select new Happening(part.At, $"step {part.Step + 1} {Deed(part)}", Relevance.Context);
        return turns.Prepend(new(whole.At, Describe(whole), RelevanceOf(whole)));
    }

    private string Describe(FaultRequested request)
    {
        var step = $"step {request.Step + 1}";
        var began = $"{step} ({FaultKind.Of(request.Fault).Key}) began on {NodesOf(request)}";

        // In a rehearsal, a node that refuses to start ends the step before it reaches the others.
        if (Topology.Rehearsal is not null && trial.History.Of<StartRefused>().Any(refused => refused.Step == request.Step))
        {
            return began;
        }

        if (trial.Faults.EffectsOf(request.Step).Any())
        {
            return $"{step} {FaultKind.Of(request.Fault).Did} {SitesOf(request) ?? NodesOf(request)}{Details(request)}";
        }

        // In a history that is still growing, the step may just not be done yet.
        var isOver = trial.History.Of<RunEnded>().Any() || trial.History.Of<FaultFailed>().Any(failed => failed.Step == request.Step);
        return isOver ? $"{began}, with no effect seen" : began;
    }

    /// <returns>Null unless the step names whole sites.</returns>
    private string? SitesOf(FaultRequested request) =>
        SitesOf(trial.Scenario.Steps.ElementAtOrDefault(request.Step)?.Target, request.Nodes);

    private string? SitesOf(Target? target, IReadOnlyCollection<string> nodes) => target switch
    {
        Target.Domains { Only: null } sites => $"{Plurals.Noun(sites.Names.Count, "site")} {Names.Some(sites.Names)}",
        Target.SameAs same when RequestOf(same.Step) is { } earlier && earlier.Nodes.Count == nodes.Count => SitesOf(earlier),
        _ => null,
    };

    private FaultRequested? RequestOf(string step) =>
        Requests.FirstOrDefault(request => trial.Scenario.Steps.ElementAtOrDefault(request.Step)?.Name == step);

    private string Deed(FaultRequested request) => $"{FaultKind.Of(request.Fault).Did} {NodesOf(request)}";

    private string NodesOf(FaultRequested request) => NodeNames.Of(Topology, request.Nodes);

    private FaultOptions? OptionsOf(FaultRequested request) => trial.Scenario.Steps.ElementAtOrDefault(request.Step)?.Options;

    private string Details(FaultRequested request) => (request, OptionsOf(request)) switch
    {
        ({ Others: { } others }, var options) =>
            $" from {SitesOf((options as FaultOptions.Isolation)?.Others, others) ?? NodeNames.Of(Topology, others)}",
        ({ From: [Peers.Clients] }, _) => " from clients",
        ({ From: [Peers.Nodes] }, _) => " from its peers",
        ({ From: [Peers.ZooKeeper] }, _) => " from the quorum",
        (_, FaultOptions.Slowness slowness) => Details(slowness) + Toward(request),
        _ => "",
    };

    private static string Details(FaultOptions.Slowness slowness)
    {
        string?[] ways =
        [
            slowness.BytesPerSecond is { } rate ? $"to {LinkRates.Of(rate)}" : null,
            slowness.Delay is { } delay ? $"by {Durations.Seconds(delay)}" : null,
            slowness.Loss is { } loss ? FormattableString.Invariant($"with {100 * loss:0.#}% packet loss") : null,
        ];
        return string.Concat(ways.OfType<string>().Select(way => $" {way}"));
    }

    private string Toward(FaultRequested request) =>
        NodeFaults.Of(trial).Ever(request.Nodes[0]).FirstOrDefault(fault => fault.Step == request.Step) is { Toward: { } others } slow
            ? $" toward {SitesOf(slow.Slowness?.Toward, others) ?? NodeNames.Of(Topology, others)}"
            : "";

    private Relevance RelevanceOf(FaultRequested request)
    {
        if (focus.Trail.Steps.Contains(request.Step))
        {
            return Relevance.Cause;
        }

        if (request.Fault.IsUndo())
        {
            return RelevanceOfUndo(request);
        }

        if (focus.IsPass)
        {
            return _spans.Count <= FewFaults ? Relevance.Context : Relevance.Detail;
        }

        var isOver = _spans.GetValueOrDefault(request.Step)?.Until + Aftermath < focus.Span.From;
        if (isOver || request.At > focus.Span.To)
        {
            return Relevance.Background;
        }

        // A fault that came when a client was waiting already, and had no share in that, changed little.
        return focus.Stall is not null && request.At > focus.Span.From + LongWaits.Notable ? Relevance.Detail : Relevance.Context;
    }

    private Relevance RelevanceOfUndo(FaultRequested undo)
    {
        if (focus.IsPass || undo.At > focus.Span.To)
        {
            return Relevance.Background;
        }

        var isOnCause = focus.Trail.Steps.SelectMany(trial.Faults.ActionsOf)
            .Any(cause => FaultKind.Of(undo.Fault).Ends(cause.Kind) && cause.Nodes.Intersect(undo.Nodes).Any());
        return (isOnCause, undo.At < focus.Span.From) switch
        {
            // A node that comes back with less than it should have is part of how the damage came about.
            (true, true) => focus.Trail.LostAt is null ? Relevance.Effect : Relevance.Cause,
            (false, true) => Relevance.Background,
            (true, false) when focus.Stall is not null => Relevance.Ending,
            _ => Relevance.Detail,
        };
    }

    private bool IsNear(TimeSpan at) => at >= focus.Span.From - Aftermath && at <= focus.Span.To;

    private Happening OfRate(RateChanged change) => new(
        change.At,
        FormattableString.Invariant($"step {change.Step + 1} set {change.Producer} to {change.Rate:0.#} records/s"),
        change.At <= focus.Span.To ? Relevance.Context : Relevance.Detail);

    private Happening OfService(ServiceFault fault)
    {
        var text = fault.Fault switch
        {
            Fault.Isolate => $"{trial.Scenario.Service?.Name} was cut off from {fault.Instance}",
            Fault.Heal => $"{fault.Instance} was within reach again",
            _ => $"{fault.Instance} {FaultKind.Of(fault.Fault).Done}",
        };
        var relevance = fault.Fault.IsUndo() ? Relevance.Detail : Relevance.Context;
        return new(fault.At, text, IsNear(fault.At) || !fault.Fault.IsUndo() ? relevance : Relevance.Background);
    }

    // The final undos are requests of their own, a restart after an exit is told with that exit, and the warm-up is in the notes.
    private Happening? OfIntervention(Intervention done) => (done.Kind, Names.And(done.Subjects)) switch
    {
        (InterventionKind.RestartAfterHang, var node) =>
            new(done.At, $"{node} hung, and KafkaChaos restarted it", Relevance.Context),
        (InterventionKind.NewClient, var producer) => new(
            done.At,
            $"KafkaChaos replaced the failed client of {producer}",
            focus.Trail.LostAt is null ? Relevance.Context : Relevance.Detail),
        _ => null,
    };
}
