using KafkaChaos.Model;

namespace KafkaChaos.Histories;

/// <summary>When a round of everyday work is done.</summary>
internal enum WorkOccasion
{
    First,
    Mixed,
    AfterStage,
    ZoneLost,
    BetweenFaults,
}

/// <summary>What became of a request in a round of everyday work.</summary>
internal enum WorkOutcome
{
    Answered,
    Refused,
    Failed,
    TimedOut,
    Skipped,
    Broken,
}

/// <summary>The answer to one request of a round.</summary>
/// <param name="Client">Who asked, with its release.</param>
/// <param name="Part">The requests that it belongs to, such as <c>transactions</c>. Null for all of the client's.</param>
/// <param name="Request">What was asked, in the same words in every round.</param>
/// <param name="Outcome">
/// <c>refused</c> is an error which says that a release, an image or a setting rules the request out, and <c>failed</c>
/// is any other. <c>skipped</c> was not asked, and with <c>broken</c>, the client itself has exited.
/// </param>
/// <param name="Text">The answer, the error, or why it was skipped.</param>
internal sealed record WorkAnswer(string Client, string? Part, string Request, WorkOutcome Outcome, string Text)
{
    /// <summary>The coordinator or the server that it went to; null if it went to any, or to all.</summary>
    public string? Via { get; init; }
}

/// <summary>A round of <see href="upgrades.md#everyday-work">everyday work</see> has ended.</summary>
/// <param name="Step">The index of the step in which or after which it ran. Null for the first round.</param>
/// <param name="Occasion">Why it ran.</param>
/// <param name="Began">When it began.</param>
/// <param name="Software">What each running node ran, by its name.</param>
/// <param name="Leaders">Kafka's controller and ZooKeeper's leader at its beginning, as far as they were seen.</param>
/// <param name="Answers">Each distinct answer once.</param>
internal sealed record WorkDone(
    int? Step,
    WorkOccasion Occasion,
    TimeSpan Began,
    IReadOnlyDictionary<string, string> Software,
    IReadOnlyList<string> Leaders,
    IReadOnlyList<WorkAnswer> Answers) : HistoryEvent
{
    /// <summary>The indexes of the steps that end a stage of an upgrade, or a rollback.</summary>
    public static IEnumerable<int> DueAfter(IReadOnlyList<Step> steps) => ClusterSurveyed.DueAfter(steps).Where(index =>
        steps[index].Runbook is not { } stage
        || steps.Skip(index + 1).FirstOrDefault(step => step.Runbook is not null)?.Runbook!.Title != stage.Title);
}
