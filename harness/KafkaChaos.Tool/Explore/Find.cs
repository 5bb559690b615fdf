using KafkaChaos.Checking;
using KafkaChaos.Histories;

namespace KafkaChaos.Tool.Explore;

/// <summary>What nobody expected of a run.</summary>
/// <param name="Kind">The check that objected, or <see cref="Error"/>.</param>
/// <param name="Told">What was seen, and why where that is known.</param>
internal sealed record Find(string Kind, string Told)
{
    /// <summary>KafkaChaos itself ended by a mistake.</summary>
    public const string Error = "error of KafkaChaos";

    /// <returns>Null where the run came to its end, and all that failed is a loss that `plan` is sure of, unless the cluster has to survive.</returns>
    public static Find? In(RecordedRun run)
    {
        run = WithExpectedHoldups(run);
        var findings = run.Judge().Findings.Where(finding => finding.Verdict == Verdict.Failed).ToList();
        var surprising = findings.Count == 0 || run.Scenario.Expect.RecoversByItself
            ? findings
            : PredictedHarm.Unpredicted(run.Judge().Trial!, findings);
        // Whoever lost records wants to know that first.
        return surprising.OrderByDescending(finding => finding.Property == Lost.Property).FirstOrDefault() is { } first ? WithCause(first)
            : GaveUp(run.History) ? WithCause(FindingOf(run, Completed.Property))
            : OfCrashedCheck(run.Judge());
    }

    /// <returns>Null if no check crashed.</returns>
    public static Find? OfCrashedCheck(Judgement judgement) =>
        judgement.Findings.FirstOrDefault(finding => finding.ReasonCode == ReasonCodes.CheckerError) is { } crashed
            ? new(Error, $"{crashed.Property}: {crashed.Statement}")
            : null;

    /// <returns>Null where the run was not seen to leave anything on the machine.</returns>
    public static Find? OfLeftovers(RecordedRun run) => run.History.Of<LeftoverAudit>().Any(audit => audit.Items.Count > 0)
        ? new(Leftovers.Property, FindingOf(run, Leftovers.Property).Statement)
        : null;

    // That clients wait for a stalled disk until its release is no surprise, unless the cluster has to survive.
    private static RecordedRun WithExpectedHoldups(RecordedRun run)
    {
        var expect = run.Scenario.Expect;
        return expect.RecoversByItself || Holdup.All(run.History).Count == 0
            ? run
            : run with { Scenario = run.Scenario with { Expect = expect with { UnavailableAtLeast = TimeSpan.FromTicks(1) } } };
    }

    // A random fault may find nothing to hit, and that says nothing. What was done must be undone, and the final read must end.
    private static bool GaveUp(History history) =>
        history.Of<RunEnded>().Any(end => end.How == RunEnd.Aborted) && history.Of<FaultFailed>().All(failed => failed.Fault.IsUndo());

    private static Find WithCause(Finding finding) => new(finding.Property, FactText.Sentences(finding.Statement, finding.Cause));

    private static Finding FindingOf(RecordedRun run, string check) =>
        run.Judge().Findings.First(finding => finding.Property == check);
}
