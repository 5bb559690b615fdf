using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>Ways of catching up that a run reached, or else those that it did not.</summary>
/// <param name="Ways">Their signs.</param>
/// <param name="Lines">Those with which the servers began to catch up in these ways.</param>
internal sealed record CatchUpsFact(IReadOnlyList<LogSign> Ways, IReadOnlyList<LogLine> Lines)
    : Fact(CatchUps.Property, Verdict.Passed);

/// <summary>
/// Says in which ways ZooKeeper's servers began to catch up after the first fault on one of them: by a difference, by a
/// truncation, or by a snapshot. Each way has its own bugs, so one that no server logged is named as not tested. Only
/// with <see href="releases.md#the-load"><c>tests: release</c></see>. It never changes the verdict.
/// </summary>
/// <group>The test itself</group>
/// <pass>A catch-up after a fault.</pass>
/// <events>Every <c>log-line</c>.</events>
internal static class CatchUps
{
    public const string Property = "catch-ups";

    private static readonly LogSign[] Ways = [LogSign.CatchUpByDiff, LogSign.CatchUpByTruncation, LogSign.CatchUpBySnapshot];

    public static IEnumerable<CatchUpsFact> Check(Trial trial)
    {
        var servers = trial.Scenario.Topology.Ensemble.Select(server => server.Name).ToHashSet();
        var first = trial.Faults.Steps.FirstOrDefault(step => step.Nodes.Any(servers.Contains));
        if (!trial.Scenario.TestsEnsemble || !trial.History.Recorded.CatchUps || first is null)
        {
            return [];
        }

        // Every follower catches up at the launch, when there is nothing to get wrong.
        var lines = All(trial.History).FindAll(line => line.At > first.Requested);
        var reached = Ways.Intersect(lines.Select(line => line.Sign)).ToList();
        CatchUpsFact[] facts = [new(reached, lines), new([.. Ways.Except(reached)], []) { NotTested = true }];
        return facts.Where(fact => fact.Ways.Count > 0);
    }

    /// <summary>The lines with which servers began to catch up, in order.</summary>
    public static List<LogLine> All(History history) =>
        [.. history.Of<LogLine>().Where(line => Ways.Contains(line.Sign)).OrderBy(line => line.At)];
}
