using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>How the user's command and the cluster of <c>up</c> ended, and the exit code that follows.</summary>
/// <param name="Run">The cluster's run.</param>
/// <param name="CommandCode">The exit code of the user's command; 0 if there is no command.</param>
internal sealed record UpOutcome(RunResult Run, int CommandCode)
{
    /// <summary>Whether the run ended before anybody asked it to.</summary>
    public bool WasAborted { get; init; }

    /// <summary>Whether a request failed, which the test may have overlooked.</summary>
    public bool HasFailedRequest { get; init; }

    /// <inheritdoc cref="ControlRoutes.ExpectsDamage"/>
    public bool ExpectsDamage { get; init; }

    /// <summary>The command's code comes first, because the test's own assertions decide about outages.</summary>
    public int Code => Run.Cancelled || CommandCode == 0 ? CodeOfRun : CommandCode;

    public int CodeOfRun => Deciding switch
    {
        _ when Run.Cancelled => ExitCode.Cancelled,
        { Verdict: Verdict.Failed } => ExitCode.Failed,
        _ when WasAborted => ExitCode.Environment,
        var judgement when HasFailedRequest || judgement.Findings.Any(IsDoubt) => ExitCode.Inconclusive,
        _ => ExitCode.Passed,
    };

    /// <summary>What the verdict means for the exit code; null if that needs no words.</summary>
    public string? Explanation => Run.Judgement switch
    {
        { Verdict: Verdict.Failed, Impact.LostRecords: > 0 } => ExpectsDamage
            ? "Lost records were expected, so they don't count for the exit code."
            : "If your tests mean to lose records, let them send POST /expect-damage.",
        { Verdict: Verdict.Inconclusive } when CodeOfRun == ExitCode.Passed =>
            "A check that your faults didn't test doesn't count for the exit code.",
        _ => null,
    };

    private Judgement Deciding => ExpectsDamage && Run.Judgement is { Verdict: Verdict.Failed, Trial: { } trial }
        ? Judge.Of(trial.AllowingLosses())
        : Run.Judgement;

    // A test chooses its own faults. It may undo one before a check could test anything.
    private static bool IsDoubt(Finding finding) => finding is { Verdict: Verdict.Inconclusive, NotTested: false };
}
