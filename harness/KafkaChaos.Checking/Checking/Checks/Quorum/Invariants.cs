using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>The nodes' own reports of broken invariants that the scenario doesn't explain, in order.</summary>
internal sealed record InvariantsFact(IReadOnlyList<LogLine> Reports) : Fact(Invariants.Property, Verdict.Failed);

/// <summary>
/// Fails if a node says that its committed data is inconsistent:
/// <list type="bullet">
/// <item>ZooKeeper logs a digest mismatch, which it can from 3.6 on, or halts on a commit that is out of order;</item>
/// <item>a KRaft node halts because it is to truncate the metadata log below the high watermark;</item>
/// <item>a KRaft node can't write its metadata in the cluster's <c>metadata.version</c>.</item>
/// </list>
/// <para>ZooKeeper writes its snapshots while it commits, so a sound server can log a mismatch of a snapshot's own
/// digest, or while it catches up from its leader's snapshot. Neither counts. Data that is really wrong also fails the
/// digest of the next transaction.</para>
/// <para>A report doesn't count after a step let any node of the same software lose committed data: a wipe, damaged
/// files, a power loss with <c>forceSync=no</c>, a rebuild of the quorum, or the rollback of a migration. Nor does it
/// count in a run with a second quorum. Other halts are for <c>unexpected-exits</c>.</para>
/// </summary>
/// <remarks>Silence proves nothing, so there is never a pass.</remarks>
/// <group>The quorum</group>
/// <pass>Nothing, because it appears only if it fails.</pass>
/// <events>Every <c>log-line</c> and <c>fault-requested</c>.</events>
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
        line.Sign is LogSign.DigestMismatch or LogSign.UnmatchedCommit or LogSign.MetadataUnwritable
        || ExitErrors.RefusesTruncation(line);

    // One node that has forgotten a commit can elect a leader without it, and then any other may notice.
    private static bool MayHaveLostData(Trial trial, LogLine report)
    {
        var kinds = trial.Scenario.Topology.Nodes.ToDictionary(node => node.Name, node => node.Kind);
        var wasDamaged = trial.Faults.Steps.Any(step => step.Requested <= report.At
            && (MemberLosses.TakesCommits(trial, step.Kind) || step.Fault == Fault.RebuildQuorum)
            && step.Nodes.Any(node => kinds[node] == kinds[report.Node]));

        // The rollback of a migration, which is the second move of the metadata, erases the controllers.
        var wasRolledBack = trial.Timeline.Modes.All.Skip(2).Any(mode => mode.Since <= report.At);
        return wasDamaged || (wasRolledBack && kinds[report.Node] == NodeKind.Kafka) || SplitBrain.All(trial).Count > 0;
    }
}
