namespace KafkaChaos.Tool;

/// <summary>What the loss of one site did to a layout.</summary>
/// <param name="Name">The site's name.</param>
/// <param name="Runs">Those in which the site was lost and came back.</param>
internal sealed record SpreadSite(string Name, IReadOnlyList<SpreadRun> Runs)
{
    /// <summary>Why a run did not go as planned; null if all did.</summary>
    public string? Trouble { get; init; }

    /// <summary>False if the batch ended before a run without this site did.</summary>
    public bool IsRun => Runs.Count > 0 || Trouble is not null;

    /// <summary>The page of the run that decides; null if there is none.</summary>
    public string? Report { get; init; }

    public long Acknowledged => Runs.Sum(run => run.Acknowledged);

    /// <summary>Those of them that were acknowledged before the site was lost; null if a run doesn't tell.</summary>
    public long? AtRisk => Runs.All(run => run.AtRisk is not null) ? Runs.Sum(run => run.AtRisk) : null;

    public long Lost => Runs.Sum(run => run.Lost);

    /// <summary>Whether writing waited for the site's return, in any run.</summary>
    public bool Waits => Runs.Any(run => run.Waits);

    public bool KeepsQuorum => Runs.All(run => run.KeepsQuorum);

    /// <summary>The runs whose times count. On a busy machine, a failover can outlast the outage.</summary>
    public IEnumerable<SpreadRun> Conclusive => Runs.Where(run => !run.IsInconclusive);

    public bool HasProvedStop => Conclusive.Any(run => run.Waits);

    public bool HasProvedQuorumLoss => Conclusive.Any(run => !run.KeepsQuorum);

    /// <summary>The pauses of all runs, the shortest first.</summary>
    public IReadOnlyList<TimeSpan> Pauses => [.. Runs.Select(run => run.Pause).Order()];
}
