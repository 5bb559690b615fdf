using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>The worst that the loss of a site was seen to do to a layout.</summary>
internal enum SpreadResult
{
    LostRecords,
    StoppedWriting,
    LostQuorum,

    /// <summary>Nothing happened in these runs, but its plan allows lost records or a stop.</summary>
    Lucky,

    /// <summary>It was seen to keep its records and to write without each of its sites, as its plan promises.</summary>
    KeptWriting,
    NotProved,
}

/// <summary>One layout of a spread, which is judged by its worst site.</summary>
/// <remarks>
/// The worst site is the one whose loss took the most records. Among equals, it is one that stopped writing until the
/// undo, then one that took the quorum, then the one with the longest pause. A run has no result if it was stopped or
/// aborted, or could not read the records back. An inconclusive run can prove lost records, but not that writing stops.
/// </remarks>
/// <param name="Name">Of its file.</param>
/// <param name="Topology">Where its nodes are.</param>
/// <param name="Plan">What is predicted for the loss of each site.</param>
/// <param name="Sites">What the loss of each did; at least one.</param>
internal sealed record SpreadColumn(string Name, Topology Topology, Plan Plan, IReadOnlyList<SpreadSite> Sites)
{
    private const int RunsForARange = 3;

    /// <summary>What names its layout on a command line: a built-in name, or a file.</summary>
    public string Argument { get; init; } = Name;

    public bool IsBuiltIn { get; init; }

    public bool HasResult => Sites.Any(site => site.Runs.Count > 0);

    public int Servers => Topology.Nodes.DistinctBy(node => node.Machine ?? node.Name).Count();

    public int SiteCount => Topology.Nodes.DistinctBy(Topology.DomainOf).Count();

    /// <summary>Those that have a node.</summary>
    public IReadOnlyList<string> Zones => [.. Topology.Zones.Select(zone => zone.Name).Intersect(Topology.Nodes.Select(node => node.Zone))];

    public ZoneTraffic? Traffic { get; } = ZoneTraffic.Of(Topology);

    /// <summary>Whether its plan fails to rule out that a site takes records with it.</summary>
    public bool MayLose => SiteLosses.Any(loss => loss.Topics.Any(topic => topic.LostByPowerLoss.Answer != Answer.No));

    /// <summary>Whether its plan fails to promise that writing goes on without each site.</summary>
    public bool MayStop => SiteLosses.Any(loss =>
        loss.Quorum is { Answer: not Answer.Yes } || loss.Topics.Any(topic => topic.Writable.Answer != Answer.Yes));

    public SpreadSite Worst => Sites.MaxBy(site =>
        (site.Lost, site.HasProvedStop, site.HasProvedQuorumLoss, site.Waits, !site.KeepsQuorum, site.Runs.Count == 0, site.Pauses.DefaultIfEmpty().Max()))!;

    /// <summary>Why runs did not go as planned; null if all did.</summary>
    public string? Trouble => Sites.Any(site => site.Trouble is not null)
        ? string.Join(' ', Sites.Select(site => site.Trouble).OfType<string>())
        : null;

    /// <summary>Those of the worst site.</summary>
    public IReadOnlyList<SpreadRun> Runs => Worst.Runs;

    /// <summary>The nodes that were lost; empty where no run got so far.</summary>
    public IReadOnlyList<string> Down => Runs.Count == 0 ? [] : Runs[0].Down;

    /// <summary>How long half of all writes took without a fault in each conclusive run, the shortest first.</summary>
    /// <remarks>One run's time is mostly that of the machine, so this is empty unless each site has several.</remarks>
    public IReadOnlyList<TimeSpan> Writes => Sites.All(site => site.Conclusive.Count() >= RunsForARange)
        ? [.. Sites.SelectMany(site => site.Conclusive).Select(run => run.Write).Order()]
        : [];

    /// <summary>Whether each site was lost in a run that went as planned.</summary>
    public bool IsComplete => Trouble is null && HasEverySite && Sites.All(site => site.Runs.Count > 0);

    public SpreadResult Result => Worst switch
    {
        { Lost: > 0 } => SpreadResult.LostRecords,
        { HasProvedStop: true } => SpreadResult.StoppedWriting,
        { HasProvedQuorumLoss: true } => SpreadResult.LostQuorum,
        { Waits: false, KeepsQuorum: true } when IsComplete => MayLose || MayStop ? SpreadResult.Lucky : SpreadResult.KeptWriting,
        _ => SpreadResult.NotProved,
    };

    /// <summary>Lost records are red, and only a layout that kept writing is green.</summary>
    public Verdict Tone => Result switch
    {
        SpreadResult.LostRecords => Verdict.Failed,
        SpreadResult.KeptWriting => Verdict.Passed,
        _ => Verdict.Inconclusive,
    };

    /// <summary>The sites that lost nodes.</summary>
    public IReadOnlyList<string> Struck => [.. Topology.Nodes.Where(node => Down.Contains(node.Name)).Select(Topology.DomainOf).Distinct()];

    private IEnumerable<PlanRow> SiteLosses => Plan.Rows.Where(row => row is { Kind: LossKind.Single, Unit: Unit.Domain });

    private bool HasEverySite => !Topology.Nodes.Select(Topology.DomainOf).Except(Sites.Select(site => site.Name)).Any();
}
