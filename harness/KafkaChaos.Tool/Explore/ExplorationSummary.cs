namespace KafkaChaos.Tool.Explore;

/// <summary>What random scenarios showed of a layout.</summary>
/// <param name="Headline">One sentence.</param>
/// <param name="Finds">The smallest scenario first.</param>
/// <param name="Moments">What a cluster can be doing when a fault comes.</param>
/// <param name="Rows">A fault each.</param>
internal sealed record ExplorationSummary(
    string Headline, IReadOnlyList<ExploredFind> Finds, IReadOnlyList<string> Moments, IReadOnlyList<ExploredFault> Rows)
{
    /// <summary>How much of the stalled time had a cause, in a sentence; null if nothing stalled.</summary>
    public string? Explained { get; init; }

    /// <summary>The runs whose result left something open.</summary>
    public IReadOnlyList<(string Told, string? Folder)> Gaps { get; init; } = [];
}

/// <summary>Something that nobody expected.</summary>
/// <param name="Told">In a sentence.</param>
/// <param name="File">The smallest scenario that shows it.</param>
/// <param name="Scenario">Its text.</param>
/// <param name="Often">Such as <c>3 of 3 runs</c>.</param>
/// <param name="Report">The page of a run that shows it; null where there is none.</param>
internal sealed record ExploredFind(string Told, string File, string Scenario, string Often, string? Report);

/// <summary>Of a fault: on how many of its targets it was tried, for each of the moments.</summary>
internal sealed record ExploredFault(string Fault, IReadOnlyList<int> Tried, int Targets);
