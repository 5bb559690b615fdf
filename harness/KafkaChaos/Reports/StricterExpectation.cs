using KafkaChaos.Checking;
using KafkaChaos.Model;

namespace KafkaChaos.Reports;

/// <summary>Finds the line of a scenario that would make a run fail which has passed with an outage.</summary>
internal static class StricterExpectation
{
    /// <returns>Null if the damage was asked for, or if the run has no scenario file to put the line into.</returns>
    public static string? Of(Judgement judgement)
    {
        if (judgement is not { Verdict: Verdict.Passed, Outage: not null, Trial: { IsChangedByOthers: false } trial })
        {
            return null;
        }

        var scenario = trial.Scenario;
        var isGenerated = scenario.Service is not null || scenario.Question == Scenario.QuestionOfTest;
        return isGenerated || scenario.Expect.AsksForDamage || KeyOf(trial) is not { } key ? null : $"expect: {{ {key} }}";
    }

    private static string? KeyOf(Trial trial)
    {
        var outcomes = Outcomes.Of(trial);
        if (outcomes.QuorumLosses.Count > 0 || Standstills.Of(trial).All.Any(standstill => standstill.IsLasting))
        {
            // A scenario that has this key, and passes, accepts the outage.
            return trial.Scenario.Expect.Accepted.Count > 0 ? null : "recovers-by-itself: true";
        }

        return outcomes.Damage.Select(LimitOf).FirstOrDefault(limit => limit is not null);
    }

    // Half of the stall is clearly below it, even in a quicker run or after a busy machine's share.
    private static string? LimitOf(ExplainedStall explained)
    {
        var seconds = Math.Max(1, (int)Span.Earlier(explained.Ordinary, explained.Length / 2).TotalSeconds);
        return explained.Stall.Kind switch
        {
            StallKind.Write => $"producer: {{ unavailable-at-most: {seconds}s }}",
            StallKind.SlowWrite => $"clients: {{ {explained.Stall.Client}: {{ p99-at-most: {seconds}s }} }}",
            StallKind.Read => $"consumer: {{ delivered-within: {seconds}s }}",
            StallKind.Quorum => $"quorum: {{ elected-within: {seconds}s }}",
            _ => null,
        };
    }
}
