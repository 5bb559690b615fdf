using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>A recording of clients alone, as other tools make: that it lacks the cluster is one cause, whatever it leaves in doubt.</summary>
internal static class ClientsOnly
{
    private static readonly HashSet<string> OfTheCluster =
    [
        "unexpected-exits", "harness", "software", "leftovers", "quorum", "quorum-windows", "quorum-leadership", "znode-loss", "session-reads", "metadata-loss",
        "controller", "leaders", "leaders-at-end", "double-leadership", "placement", "recovery",
    ];

    /// <summary>The findings, with that cause where it is theirs.</summary>
    public static IEnumerable<Finding> Explain(History history, IReadOnlyList<Finding> findings) =>
        history.Others.All(other => IsOfClients(other.One))
            ? findings.Select(finding => finding is { Verdict: Verdict.Inconclusive, ReasonCode: not ReasonCodes.CheckerError } && OfTheCluster.Contains(finding.Property)
                ? (finding with { Statement = "There was nothing to judge the cluster by." }).For(new("The history has only what clients did. The checks of records are not affected."))
                : finding)
            : findings;

    private static bool IsOfClients(HistoryEvent one) =>
        one is RunStarted or PhaseBegan or RunEnded or Contents or ClientStarted or ReadEnded or TransactionEnded or ProducerFailed or ConsumerFailed or AssignmentChanged;
}
