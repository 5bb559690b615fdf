using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>The nodes' own reports of broken invariants that the scenario doesn't explain, in order.</summary>
internal sealed record InvariantsFact(IReadOnlyList<LogLine> Reports) : Fact(Invariants.Property, Verdict.Failed);

/// <summary>No node finds its committed data inconsistent. Silence proves nothing, so there is never a pass.</summary>
internal static class Invariants
{
    public const string Property = "invariants";

    public static IEnumerable<InvariantsFact> Check(Trial trial)
    {
        var reports = trial.History.Of<LogLine>().Where(line => IsReport(line) && !MayHaveLostData(trial, line));
        return reports.OrderBy(line => line.At).ToList() is [var first, ..] all
            ? [new(all) { When = new(first.At, first.At) }]
            : [];
    }

    private static bool IsReport(LogLine line) =>
        line.Sign is LogSign.DigestMismatch or LogSign.UnmatchedCommit || ExitErrors.RefusesTruncation(line);

    // One node that has forgotten a commit can elect a leader without it, and then any other may notice.
    private static bool MayHaveLostData(Trial trial, LogLine report)
    {
        var kinds = trial.Scenario.Topology.Nodes.ToDictionary(node => node.Name, node => node.Kind);
        var wasDamaged = trial.Faults.Steps.Any(step => step.Requested <= report.At
            && (MemberLosses.TakesCommits(trial, step.Kind) || step.Fault == Fault.RebuildQuorum)
            && step.Nodes.Any(node => kinds[node] == kinds[report.Node]));

        // The rollback of a migration, which is the second move of the metadata, erases the controllers.
        var wasRolledBack = Timeline.Of(trial).Modes.All.Skip(2).Any(mode => mode.Since <= report.At);
        return wasDamaged || (wasRolledBack && kinds[report.Node] == NodeKind.Kafka) || SplitBrain.All(trial).Count > 0;
    }
}
