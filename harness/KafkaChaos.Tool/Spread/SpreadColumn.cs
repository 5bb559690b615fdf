using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>One layout of a spread, which is judged by its worst site.</summary>
/// <param name="Name">Of its file.</param>
/// <param name="Topology">Where its nodes are.</param>
/// <param name="Plan">What is predicted for the loss of each site.</param>
/// <param name="Sites">What the loss of each did; at least one.</param>
internal sealed record SpreadColumn(string Name, Topology Topology, Plan Plan, IReadOnlyList<SpreadSite> Sites)
{
    /// <summary>What names its layout on a command line: a built-in name, or a file.</summary>
    public string Argument { get; init; } = Name;

    public SpreadSite Worst => Sites.MaxBy(site =>
        (site.Lost, site.Waits, !site.KeepsQuorum, site.Runs.Count == 0, site.Pauses.DefaultIfEmpty().Max()))!;

    /// <summary>Why runs did not go as planned; null if all did.</summary>
    public string? Trouble => Sites.Any(site => site.Trouble is not null)
        ? string.Join(' ', Sites.Select(site => site.Trouble).OfType<string>())
        : null;

    /// <summary>Those of the worst site.</summary>
    public IReadOnlyList<SpreadRun> Runs => Worst.Runs;

    /// <summary>The nodes that were lost; empty where no run got so far.</summary>
    public IReadOnlyList<string> Down => Runs.Count == 0 ? [] : Runs[0].Down;

    /// <summary>How long half of all writes took in each run without a fault, the shortest first.</summary>
    public IReadOnlyList<TimeSpan> Writes => [.. AllRuns.Select(run => run.Write).Order()];

    /// <summary>How long 99% of them took at most.</summary>
    public IReadOnlyList<TimeSpan> SlowWrites => [.. AllRuns.Select(run => run.SlowWrite).Order()];

    /// <summary>Lost records are red. Green is a layout that was seen to keep writing without each of its sites.</summary>
    public Verdict Tone => Worst switch
    {
        { Lost: > 0 } => Verdict.Failed,
        { Waits: false, KeepsQuorum: true, Runs.Count: > 0 } when Trouble is null && HasEverySite => Verdict.Passed,
        _ => Verdict.Inconclusive,
    };

    /// <summary>Whether its runs showed either harm, or that it keeps writing.</summary>
    public bool IsProved => Tone != Verdict.Inconclusive || Worst.Waits || !Worst.KeepsQuorum;

    /// <summary>The sites that lost nodes.</summary>
    public IReadOnlyList<string> Struck => [.. Topology.Nodes.Where(node => Down.Contains(node.Name)).Select(Topology.DomainOf).Distinct()];

    private bool HasEverySite => !Topology.Nodes.Select(Topology.DomainOf).Except(Sites.Select(site => site.Name)).Any();

    private IEnumerable<SpreadRun> AllRuns => Sites.SelectMany(site => site.Runs);
}
