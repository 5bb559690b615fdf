namespace KafkaChaos.Tool;

/// <summary>Hands a suite's accepted bugs to its scenarios, and words them for the night and the gate.</summary>
/// <remarks>Only the release decides whether a line is needed. A night without the bug says nothing about a race.</remarks>
internal static class BugAcceptance
{
    /// <summary>Lets an item meet the bugs that are accepted for the releases which it runs.</summary>
    public static BatchItem Apply(BatchItem item, IReadOnlyList<AcceptedLine> accepted)
    {
        var allowed =
            from line in accepted.OfType<AcceptedBug>()
            where !line.HasExpired && item.Read.Scenario is { } scenario && line.IsIn(scenario.Topology)
            select new AllowedBug(line.Bug.Id, $"The suite accepts {line.Bug.Id} ({line.Source}).");
        return item with { AllowedBugs = [.. item.AllowedBugs, .. allowed] };
    }

    /// <summary>For each line that names a bug, what it accepts, or else why it has no effect.</summary>
    /// <param name="accepted">The suite's lines.</param>
    /// <param name="topologies">A line is needed if one of them needs it.</param>
    /// <param name="isInDoubt">Whether the suite may run other releases, too, so that no line is known to be needless.</param>
    public static List<string> Describe(IReadOnlyList<AcceptedLine> accepted, IReadOnlyList<Topology> topologies, bool isInDoubt) =>
    [
        .. accepted.OfType<AcceptedBug>().Select(line => WhyIdle(line, topologies, isInDoubt) ?? Needed(line)),
    ];

    /// <returns>Null if the line is needed, or may be, and has not expired.</returns>
    public static string? WhyIdle(AcceptedBug line, IReadOnlyList<Topology> topologies, bool isInDoubt)
    {
        if (isInDoubt || topologies.Count == 0 || topologies.Any(line.IsIn))
        {
            return line.HasExpired ? Needed(line) : null;
        }

        if (topologies.Select(line.Bug.ReleaseIn).OfType<Release>().FirstOrDefault() is { } other)
        {
            return $"Accepted, but without effect: {line} ({line.Source}). "
                + $"The suite now runs {other}, which has that bug, too, so change the release in that line.";
        }

        return topologies.Any(topology => IsAssumed(line.Bug, topology))
            ? null
            : $"No longer needed: {line} ({line.Source}). The suite runs no release with that bug, so remove it.";
    }

    /// <summary>Whether the team's files don't tell which release of the bug's software it runs.</summary>
    public static bool IsAssumed(KnownBug bug, Topology topology) => bug.Rule.Software == NodeKind.ZooKeeper
        ? topology.Ensemble.Any() && EnsembleSettings.Of(topology).HasAssumedRelease
        : OriginalSettings.Of(topology).HasAssumedRelease;

    private static string Needed(AcceptedBug line) =>
        SuiteAcceptance.Needed(line, $"{line} ({line.Source})", line.Bug.Outlook);
}
