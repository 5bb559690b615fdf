using KafkaChaos.Checking;
using static KafkaChaos.Model.Durations;
using static KafkaChaos.Model.Plurals;

namespace KafkaChaos.Tool;

/// <summary>How well the result of a random scenario answers. A gap is KafkaChaos's fault, and not the cluster's.</summary>
/// <param name="Stalled">The sum of all stalls.</param>
/// <param name="Unexplained">The part of that without a cause.</param>
/// <param name="Gap">What the result leaves open, in a sentence; null if nothing.</param>
/// <param name="Folder">Of the run, which is kept if there is a gap.</param>
internal sealed record ResultAudit(TimeSpan Stalled, TimeSpan Unexplained, string? Gap, string? Folder)
{
    /// <returns>Null if the judgement has no impact, because a check crashed. That is a find of its own.</returns>
    public static ResultAudit? Of(Judgement judgement, string? folder)
    {
        if (judgement.Impact is not { } impact)
        {
            return null;
        }

        var gap = GapOf(judgement, impact);
        return new(impact.StalledTime, impact.UnexplainedTime, gap, gap is null ? null : folder);
    }

    /// <returns>One sentence; null if nothing stalled.</returns>
    public static string? Sum(IReadOnlyList<ResultAudit> audits)
    {
        var stalled = Span.Total(audits.Select(audit => audit.Stalled));
        if (stalled == TimeSpan.Zero)
        {
            return null;
        }

        var percent = (long)(100 * (1 - (Span.Total(audits.Select(audit => audit.Unexplained)) / stalled)));
        return $"KafkaChaos explained {percent}% of {Seconds(stalled)} of stalls, counted for each client and partition.";
    }

    private static string? GapOf(Judgement judgement, RunImpact impact)
    {
        if (impact.UnexplainedRecords > 0)
        {
            return $"The loss of {Count(impact.UnexplainedRecords, "record")} is unexplained.";
        }

        if (impact.Stalls.FirstOrDefault(stall => stall.IsDamage && stall.Unexplained > LongWaits.Notable) is { } open)
        {
            return $"{Seconds(open.Unexplained)} of a stall of {Seconds(open.Length)} are unexplained: {open.Subject}.";
        }

        var isGreen = VerdictWords.Tone(judgement) == Checking.Verdict.Passed;
        if (isGreen && impact.Stalls.FirstOrDefault(stall => stall.Length > stall.OrdinaryFailover) is { } hidden)
        {
            return $"The result is green despite a stall of {Seconds(hidden.Length)}: {hidden.Subject}.";
        }

        return RunSummary.Of(judgement) is { LacksAnswer: true } summary ? $"A why or a do is missing: {summary.Sentence}" : null;
    }
}
