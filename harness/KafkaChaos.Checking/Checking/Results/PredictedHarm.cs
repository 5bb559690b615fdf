using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Asks whether <c>plan</c> predicts an outage or lost records for the nodes that were lost then.</summary>
internal sealed class PredictedHarm(Trial trial)
{
    private readonly FaultPredictions _plan = new(trial);

    /// <summary>Says so in their findings, if the scenario asks whether a layout survives.</summary>
    public static IReadOnlyList<Finding> Mark(Trial trial, IReadOnlyList<Finding> findings)
    {
        var predicted = trial.Scenario.Expect.RecoversByItself
            ? new PredictedHarm(trial).FailedByLoss(findings, isCertain: false)
            : [];
        return [.. findings.Select(finding => predicted.Contains(finding) ? LostWords.AsPredicted(finding) : finding)];
    }

    /// <summary>The findings that failed, but not only by a loss that the plan is sure of.</summary>
    public static IReadOnlyList<Finding> Unpredicted(Trial trial, IReadOnlyList<Finding> findings) =>
        [.. findings.Where(IsFailed).Except(new PredictedHarm(trial).FailedByLoss(findings, isCertain: true))];

    public bool IsOutage(Objection objection) =>
        objection is { Harm: HarmKind.Outage or HarmKind.Delay, Topic: { } topic, When: { } when }
        && _plan.PredictsOutage(topic, when);

    private static bool IsFailed(Finding finding) => finding.Verdict == Verdict.Failed;

    private List<Finding> FailedByLoss(IReadOnlyList<Finding> findings, bool isCertain)
    {
        var failed = findings.Where(IsFailed).ToList();
        var topics = LostRecords.Proven(trial).Select(lost => lost.Log.Topic).Distinct();
        var hasLost = failed.Exists(finding => finding.Property == Lost.Property);
        if (!hasLost || !topics.All(topic => _plan.PredictsLoss(topic, isCertain)))
        {
            return [];
        }

        // A check that no longer fails once the loss is allowed has failed by nothing else.
        var allowing = trial.AllowingLosses();
        return failed.FindAll(finding => !StillFails(finding.Property));

        bool StillFails(string id) => Property.Named(id) is not { } known
            || CheckRunner.Run(known, allowing)
                .Any(again => again.Property == id && again.Verdict == Verdict.Failed);
    }
}
