using KafkaChaos.Checking;
using KafkaChaos.Model;

namespace KafkaChaos.Reports;

/// <summary>What every report adds to a verdict: the notes of checks that passed, and what was not tested.</summary>
internal static class Remarks
{
    private const int MaxTitles = 3;

    /// <summary>The notes, a sentence each.</summary>
    public static IEnumerable<string> Notes(Judgement judgement) =>
        [.. OfVerdict(judgement).Union(HowToAllow(judgement)), .. VerdictWords.Notes(judgement).Select(note => $"{note}.")];

    /// <summary>The notes that even the shortest result has. Nobody opens the report of a pass to learn of those.</summary>
    public static IEnumerable<string> Essential(Judgement judgement) => judgement.Verdict == Verdict.Passed
        ? [.. OfVerdict(judgement), .. NotesOf(judgement, FailedSends.Property, CatchUps.Property), .. OfRetries(judgement)]
        : OfVerdict(judgement);

    /// <summary>The notes on records that were written twice or out of order.</summary>
    public static IEnumerable<string> OfRetries(Judgement judgement) =>
        NotesOf(judgement, AnomalyIds.Duplicated, AnomalyIds.Reordered);

    /// <summary>What belongs to the verdict itself, and so comes before the notes of checks.</summary>
    public static IEnumerable<string> OfVerdict(Judgement judgement)
    {
        var seed = judgement is { Verdict: Verdict.Failed, Trial.Scenario: { HasSeededRounds: true } scenario }
            ? $"The rounds had seed {scenario.Seed}."
            : null;

        // Beside a worse failure, the line that allows an outage is told only if there is room.
        var isOnlyOutage = judgement.Verdict == Verdict.Failed && LeadFinding.Of(judgement)?.Property == OutageLine.In(judgement)?.Property;
        return new[] { judgement.LeftOut, seed }.OfType<string>().Concat(isOnlyOutage ? HowToAllow(judgement) : []);
    }

    /// <summary>What a single result adds if it has room: the answers that its scenario asks for, and its own limits.</summary>
    public static IEnumerable<string> OfResult(Judgement judgement, IReadOnlyList<TimelineEntry> timeline)
    {
        // Of several findings on one subject, the one that came nearest to its limit is told.
        var answers =
            from finding in judgement.Findings
            where finding.HasPassed
            where finding.Alerts is not null || (judgement.Verdict == Verdict.Passed && IsAnswer(finding, judgement))
            group finding by (finding.Property, Fate: FateWithoutFault(finding)) into alike
            orderby alike.Key.Fate is not null
            select alike.MaxBy(ShareOfLimit)!.Statement;

        // A timeline leaves out what KafkaChaos did before the first step.
        var beforeTheLoad = (judgement.Impact?.Interventions ?? [])
            .Where(done => done is { Kind: InterventionKind.LeaderMove or InterventionKind.RestartAfterExit, IsWorkaround: false })
            .Where(done => !timeline.Any(entry => done.Exits.Any(exit => exit.At == entry.At)))
            .Select(done => done.Text);
        return [.. judgement.NotChecked.Select(sentence => $"Not checked: {sentence}"), .. beforeTheLoad, .. answers];
    }

    /// <summary>Says if the times of a pass are shorter than with stock settings.</summary>
    public static IEnumerable<string> OfTuning(Judgement judgement) =>
        judgement is { Verdict: Verdict.Passed, RestsOn: { } restsOn } ? [$"Measured with {restsOn}."] : [];

    private static IEnumerable<string> NotesOf(Judgement judgement, params string[] checks) =>
        from finding in judgement.Findings
        where finding is { Verdict: Verdict.Passed, Note: not null } && checks.Contains(finding.Property)
        select $"{SafeText.Line(finding.Note!)}.";

    private static IEnumerable<string> HowToAllow(Judgement judgement) =>
        OutageLine.In(judgement) is { } finding ? [$"{SafeText.Line(finding.Note!)}."] : [];

    // Dead alerts, and those that fired before any fault, must not take the place of what a fault has fired.
    private static AlertFate? FateWithoutFault(Finding finding) =>
        finding.Alerts is [{ Fate: AlertFate.Dead or AlertFate.Unexplained } alert, ..] ? alert.Fate : null;

    private static double ShareOfLimit(Finding finding) =>
        finding.Measured is { Limit: > 0 } measured ? measured.Seen / measured.Limit : -1;

    // These checks run only if the scenario is about them. An overload or a topic's outage is the damage that is told anyway.
    private static bool IsAnswer(Finding finding, Judgement judgement) => finding.Property switch
    {
        Restarts.Property or Rebuild.Property or DataRecovery.Property or LockSafety.Property => true,
        StaleLeader.Property or ServiceAnswers.Property => true,
        Capacity.Property or TopicAvailability.Property or TopicOffsets.Property => judgement.Outage is null,
        _ => false,
    };

    /// <summary>The notes, and the titles of the untested checks, for one line of a batch; null if there are neither.</summary>
    public static string? Line(Judgement judgement)
    {
        var sentences = Notes(judgement).Prepend(judgement.Summary?.Refusals).OfType<string>().ToList();

        // A run that only feeds a service never meant to test the cluster.
        var isOfService = judgement.Impact is { Service: not null, AcknowledgedRecords: 0 };
        var titles = judgement.NotTested
            .Where(finding => finding.Property != CatchUps.Property) // Its note names the ways.
            .Where(finding => !isOfService || !finding.IsSkipped || finding.Property == ServiceRisk.Property)
            .OrderBy(finding => finding.IsSkipped)
            .Select(finding => Property.TitleOf(finding.Property))
            .Distinct()
            .ToList();
        if (titles.Count > 0)
        {
            var more = titles.Count > MaxTitles ? $" and {titles.Count - MaxTitles} more" : "";
            sentences.Add($"Not tested: {FindingText.List(titles.Take(MaxTitles))}{more}.");
        }

        return sentences.Count == 0 ? null : string.Join(' ', sentences);
    }
}
