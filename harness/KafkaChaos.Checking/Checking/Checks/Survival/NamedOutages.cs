using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>The one rule for outages: each fails the run, unless the scenario or its suite names it.</summary>
/// <remarks>A prediction explains an outage, and never permits it.</remarks>
internal sealed class NamedOutages(Trial trial)
{
    private readonly MayStop _named = MayStop.NamedBy(trial.Scenario);

    /// <summary>The outages that lasted until an undo, and that nobody has named.</summary>
    public IReadOnlyList<Incident> UnnamedUntilUndo =>
        field ??= [.. trial.Incidents.AtUndo.Where(wait => wait.NeededUndo && !Include(wait))];

    /// <summary>The other outages that nobody has named: stalls beyond an ordinary failover, and quorums lost for good.</summary>
    public IReadOnlyList<StallObjection> UnnamedOthers => field ??=
    [
        .. from objection in WithoutUndo()
           where !IsNamed(objection.Stall!) && trial.AcceptedOutages.Covering(objection) is null
           orderby objection.Stall!.Urgency
           select objection,
    ];

    // In a running cluster, a wildcard is meant for the team's topics, and not for the one that the run makes.
    private MayStop OfLoad => field ??= trial.History.IsWatched && _named != MayStop.Anything
        ? _named with { Topics = [.. _named.Topics.Intersect(trial.Scenario.Topology.Topics.Select(topic => topic.Name))] }
        : _named;

    /// <summary>The least that would name all outages of a run's clients and its quorum, whatever its scenario names.</summary>
    public static MayStop AllOf(Trial trial) =>
        Naming(new() { Quorum = trial.Incidents.QuorumLostAt.Count > 0 }, trial.Incidents.Damage.Select(outage => outage.Stall));

    public bool Include(Incident wait) => IsNamed(wait.Stall) || trial.AcceptedOutages.Covers(wait);

    public bool Include(SurvivalCell cell) => OfLoad.Has(NameOf(cell));

    /// <summary>Whether one of the team's own topics in a running cluster may stop.</summary>
    public bool Include(TopicOutage outage) => _named.HasTopic(outage.Topic);

    /// <summary>The least that would name the unnamed outages, and these predictions.</summary>
    public MayStop Missing(IEnumerable<SurvivalCell> cells)
    {
        var ofCells = cells.Select(NameOf).Aggregate(MayStop.Nothing, (all, name) => all.With(name));
        var stalls = UnnamedUntilUndo.Select(wait => wait.Stall).Concat(UnnamedOthers.Select(other => other.Stall!));
        return Naming(ofCells, stalls);
    }

    // Readers come last, because they need no name of their own if their topic has one.
    private static MayStop Naming(MayStop start, IEnumerable<Stall> stalls) => stalls
        .OrderBy(stall => stall.Kind == StallKind.Read)
        .ThenBy(stall => NameOf(stall).Topics is [var topic] ? topic : stall.Client, StringComparer.Ordinal)
        .Aggregate(start, (all, stall) => Has(all, stall) ? all : all.With(NameOf(stall)));

    private static bool Has(MayStop names, Stall stall) =>
        names.Has(NameOf(stall)) || (stall.Kind == StallKind.Read && names.HasTopic(stall.Partition!.Topic));

    private static MayStop NameOf(Stall stall) => stall.Kind switch
    {
        StallKind.Quorum => new() { Quorum = true },
        _ when stall.IsOfService => new() { Service = true },
        StallKind.Read or StallKind.Commit =>
            new() { Consumers = [stall.Consumer?.Group ?? stall.Consumer?.Name ?? stall.Client] },
        _ => new() { Topics = [stall.Partition!.Topic] },
    };

    private MayStop NameOf(SurvivalCell cell) => cell switch
    {
        LeaderCell leader => new() { Topics = [leader.Partition.Topic] },
        WriterCell writer => new() { Topics = [writer.Writer.Partition.Topic] },
        CoordinatorCell { IsOfGroup: true } group => new() { Consumers = [group.Client] },
        CoordinatorCell transactions => new() { Topics = [.. TopicsOf(transactions.Client)] },
        _ => new() { Quorum = true },
    };

    private IEnumerable<string> TopicsOf(string client) =>
        from topic in trial.Scenario.Topology.Topics
        where trial.Scenario.Load!.Producers.Any(producer => producer.Name == client && producer.Writes(topic.Name))
        select topic.Name;

    private bool IsNamed(Stall stall) => Has(OfLoad, stall);

    private IEnumerable<StallObjection> WithoutUndo() =>
        from outage in trial.Incidents.Damage
        let stall = outage.Stall
        where !outage.NeededUndo && (outage.HasStopped || !(outage.Length <= StatedLimitOf(stall)))
        // A probe that a step has cut off says nothing against the quorum.
        where stall.Kind != StallKind.Quorum || !ProbeCuts.HoldAt(trial, stall.Span.Middle)
        let harm = stall.IsOpen || outage.HasStopped ? HarmKind.Outage : HarmKind.Delay
        select new StallObjection(harm, stall, stall.Span, outage.HasStopped ? null : outage.Explained.Ordinary) { Subject = outage };

    // A stated limit names a failover that is slow. It doesn't name one that never comes, whose length only the undo decides.
    private TimeSpan? StatedLimitOf(Stall stall)
    {
        var expect = trial.Scenario.Expect;
        var own = expect.Clients.GetValueOrDefault(stall.Client);
        return stall.Kind switch
        {
            StallKind.Write or StallKind.SlowWrite => own?.UnavailableAtMost ?? expect.UnavailableAtMost,
            StallKind.Read => WaitLimits.OwnOf(trial, stall.Consumer, stall.Partition!.Topic) ?? expect.DeliveredWithin,
            StallKind.Quorum => expect.QuorumElectedWithin,
            _ => null,
        };
    }
}
