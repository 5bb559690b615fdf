using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>Amends findings if the history lacks something that they rest on.</summary>
internal static class HistoryDoubts
{
    private static readonly Reason Incomplete = new(
        "The history is incomplete, and what is missing may explain it.", "Judge the whole file again, or record the run anew.");

    /// <summary>Takes back what a check concluded from a metadata log of which some records could not be read.</summary>
    public static Finding DoubtSkippedMetadata(History history, Finding finding)
    {
        var skipped = history.Of<MetadataRecordSkipped>().ToList();
        return skipped.Count > 0 && Has(finding, CheckTraits.ReadsMetadataLog)
            ? AmendmentWords.WithSkippedMetadata(finding, skipped) with { Verdict = Verdict.Inconclusive }
            : finding;
    }

    /// <summary>The cluster is not to blame if somebody interfered with the run, or events are missing.</summary>
    public static IReadOnlyList<Finding> WithdrawFailures(History history, IReadOnlyList<Finding> findings)
    {
        var wasDisturbed = history.Of<RunEnded>().LastOrDefault() is { How: RunEnd.Disturbed };
        var isFlawed = wasDisturbed || DeclaredGaps.Of(history).Count > 0;
        return [.. findings.Select(finding => isFlawed && finding.Verdict == Verdict.Failed ? Withdraw(finding) : finding)];

        Finding Withdraw(Finding finding) => finding with
        {
            Verdict = Verdict.Inconclusive,
            Statement = $"{finding.Statement} But {(wasDisturbed ? "the run was disturbed" : "the history is incomplete")}.",
            Cause = null, BriefCause = null, Remedy = null, Change = null, ReasonCode = null,
        };
    }

    /// <summary>A deleted topic looks like lost writes and like an outage, so no failure stands beside it.</summary>
    public static IReadOnlyList<Finding> DoubtDeletedTopics(Trial trial, IReadOnlyList<Finding> findings)
    {
        if (DeletedTopics.Of(trial) is not { } reason)
        {
            return findings;
        }

        return [.. findings.Select(finding => finding switch
        {
            { Verdict: Verdict.Passed } or { NotTested: true } or { ReasonCode: ReasonCodes.CheckerError } => finding,
            _ => finding.For(reason) with { Verdict = Verdict.Inconclusive },
        })];
    }

    /// <summary>Gives inconclusive findings their shared cause: only clients were recorded, or the history is cut short.</summary>
    public static IReadOnlyList<Finding> Explain(History history, IReadOnlyList<Finding> findings)
    {
        var hasOnlyClients = history.Others.All(other => IsOfClients(other.One));
        var reason = RunCauses.Of(history) ?? (DeclaredGaps.Of(history).Count > 0 ? Incomplete : null);
        return [.. findings.Select(finding => finding switch
        {
            { Verdict: not Verdict.Inconclusive } or { ReasonCode: ReasonCodes.CheckerError } => finding,
            _ when hasOnlyClients && Has(finding, CheckTraits.OfCluster) => AmendmentWords.WithoutCluster(finding),
            _ => finding.Cause is null ? finding.For(reason) : finding,
        })];
    }

    private static bool Has(Finding finding, CheckTraits trait) => Property.Named(finding.Property)?.Traits.HasFlag(trait) == true;

    private static bool IsOfClients(HistoryEvent happened) =>
        happened is RunStarted or PhaseBegan or RunEnded or Contents or ClientStarted or ReadEnded or TransactionEnded
            or ProducerFailed or ConsumerFailed or AssignmentChanged or GroupCommit;
}
