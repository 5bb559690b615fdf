using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>Tells a run's story, to which the check that weighs most adds its clause. Without either, it tells the survival.</summary>
/// <remarks>Without a trial, as for a verdict that was read from a file, it has only the findings' own sentences.</remarks>
internal sealed class SummaryWriter(Judgement judgement, IReadOnlyList<StoryPart>? story = null)
{
    // With these, the sentences leave room for a timeline. Only text that others wrote, such as an error, gets cut.
    private const int SentenceWords = 36;
    private const int MaxSentenceWords = 60;
    private const int ExampleWords = 20;

    // An analysis that crashed has no impact, and would crash again.
    private readonly Trial? _trial = judgement.Impact is null ? null : judgement.Trial;

    private IReadOnlyList<StoryPart> Story => field ??= story ?? (_trial is null ? [] : RunStory.Of(_trial));

    // A service's team reads "failed" as a loss, unless it is told otherwise.
    private string? NothingLost => judgement.Impact is { LostRecords: 0, Service: { Lost: 0, Stuck: 0 } } ? "Nothing was lost." : null;

    public RunSummary Write()
    {
        if (LeadFinding.Of(judgement) is { } lead)
        {
            return WithDeletion(OfObjection(lead));
        }

        return judgement.ExpectedDamage is { } damage ? OfExpectedDamage(damage) : OfPass();
    }

    /// <summary>Says that no check has an objection, without a full stop.</summary>
    public static string AllPassed(Judgement judgement) =>
        judgement.NotTested.Count == 0 ? "Every check passed" : "Every check that was tested passed";

    private RunSummary OfObjection(Finding lead)
    {
        var told = new CheckClauses(_trial, judgement, Story).Add(lead);
        var completed = judgement.Findings.FirstOrDefault(finding => finding.Property == Completed.Property);
        var hasEndedEarly = completed is { Verdict: not Verdict.Passed } && completed != lead && lead != judgement.NodeDown;
        var sentence = Compose(told.Parts, hasEndedEarly ? "The run ended early." : null);

        // No other change would have helped, whatever the faults suggest.
        var parts = lead.BreaksGuarantee ? told.Parts[..1] : told.Parts;
        var ownChange = lead.Change ?? Change.InWords(lead.Remedy);
        var summary = Tell(sentence, parts, told.IsLedByCheck ? lead : null, ownChange) with { Check = lead.Property };
        var needsExample = Focus.GoesByExample(lead) || (summary.Why is null && lead.Verdict == Verdict.Failed);
        return needsExample ? WithExample(summary, lead) : summary;
    }

    // The story looks for the cause of an outage or a loss only in the cluster.
    private RunSummary WithDeletion(RunSummary summary) => _trial is not null && DeletedTopics.Of(_trial) is { } deletion
        ? summary with { Why = deletion.Cause, Remedy = deletion.Remedy, Change = deletion.Change, LacksAnswer = false }
        : summary;

    // Without a cause among the steps, what was seen first is the best lead.
    private static RunSummary WithExample(RunSummary summary, Finding lead)
    {
        if (lead.Evidence.FirstOrDefault(evidence => evidence.At is not null) is not { } first)
        {
            return summary;
        }

        var example = new TimelineEntry(first.At!.Value, Brevity.Cut(first.Text.Split('\n')[0], ExampleWords), 0);
        var others = summary.Timeline.Where(entry => entry.Rank + 1 < IncidentTimeline.MaxEntries)
            .Select(entry => entry with { Rank = entry.Rank + 1 });
        return summary with { Timeline = [.. others.Append(example).OrderBy(entry => entry.At)] };
    }

    private RunSummary OfExpectedDamage(string storedSentences)
    {
        if (!Story.Any(part => part.IsDamage))
        {
            var stored = (judgement.Impact?.LossCause ?? judgement.OutageCause) is { } cause ? new Reason(cause) : null;
            return Tell(storedSentences, [new(storedSentences, stored)], null, Change.InWords(judgement.Impact?.Remedy));
        }

        var twins = new TwinText(_trial!);
        var sentence = Compose([.. Story], twins.Loss ?? twins.Stall);
        var summary = Tell(Brevity.Fit(SentenceWords, sentence, Workaround()), Story);

        // A service that has waited out the outage which was made for it has done all that it can.
        var hasWaited = NothingLost is not null && Story[0].Incident?.Kind == StallKind.Service;
        var isOfCluster = summary.Change is null or { Parts: [Fencing] };
        return hasWaited && isOfCluster ? summary with { Remedy = null, Change = null } : summary;
    }

    private RunSummary OfPass()
    {
        if (judgement.Findings.Count == 0)
        {
            return new("Nothing was judged.", null, null);
        }

        var slowClient = Story.FirstOrDefault(part => part.Incident is not null)?.Sentence;
        string?[] sentences = _trial is null ? [Workaround()] : [Workaround(), .. SurvivalText.Of(_trial, slowClient)];
        var sentence = Brevity.Fit(SentenceWords, sentences) is { Length: > 0 } told ? told : $"{AllPassed(judgement)}.";
        var rewind = _trial is null ? null : Rewinds.ReasonOf(_trial);
        List<StoryPart> parts = [.. Story.Append(new(null, rewind)).Where(part => part.Reason is not null)];
        return parts.Count > 0 ? Tell(sentence, parts) : new(sentence, null, null)
        {
            Timeline = _trial is null ? [] : IncidentTimeline.Of(_trial, judgement, Focus.OfPass(_trial)),
            Refusals = _trial is null ? null : SurvivalText.OfRefusals(_trial),
        };
    }

    /// <summary>The first part, the stalls and the checks' clauses, and of the other sentences as many as fit.</summary>
    private string Compose(List<StoryPart> parts, string? remark)
    {
        var isEssential = parts.Where(part => part.Text.Length > 0)
            .ToLookup(part => part.IsFinding || part.Incident is not null || ReferenceEquals(part, parts[0]), part => part.Text);
        var opening = FactText.Sentences([NothingLost, .. isEssential[true], remark]);
        var stalls = parts.Select(part => part.Incident?.Kind).OfType<StallKind>().ToList();
        var isQuorumTold = stalls.Contains(StallKind.Quorum) || parts.Exists(part => part.Check == Quorum.Property);
        string?[] further =
        [
            RebuildWords.Cost(judgement.Findings),
            .. isEssential[false],
            stalls.Count > 0 && !isQuorumTold && _trial!.Incidents.QuorumLostAt.Count > 0 ? "The quorum was lost." : null,
            stalls.Count > 0 ? OutageText.Repeats(_trial!, stalls[0]) : null,
        ];
        return Brevity.Fit(SentenceWords, [opening, .. further]);
    }

    /// <param name="sentence">What happened.</param>
    /// <param name="parts">All that it tells.</param>
    /// <param name="lead">The finding that is the first of them; null if that is a part of the story.</param>
    /// <param name="otherChange">The advice if no cause suggests any.</param>
    private RunSummary Tell(string sentence, IReadOnlyList<StoryPart> parts, Finding? lead = null, Change? otherChange = null)
    {
        // Two causes are as many as a reader takes in, besides what a check adds.
        var explained = parts.Where(part => part.Reason is not null).Where((part, place) => place < 2 || part.IsFinding).ToList();
        var causes = _trial is null ? null : new FurtherCauses(_trial);
        var reason = explained is [var first, .. var others]
            ? others.Aggregate(first.Reason!, (told, part) => causes!.After(told, part))
            : null;
        var focus = _trial is null ? null : Focus.Of(_trial, parts[0], lead, reason?.Trail);
        var change = (_trial is null ? reason?.Change : new RunAdvice(_trial).For(parts)) ?? otherChange;
        var remedy = change?.Advice
            ?? (_trial is null ? AdviceChooser.ReadLogs : new AdviceChooser(_trial).NextStep(judgement, focus?.Trail));
        var why = reason is null ? null : Brevity.Cut(reason.Gist ?? reason.Cause, Brevity.WhyWords);
        if (why is not null && focus is not null && reason?.Trail is not null)
        {
            why = Brevity.Fit(Brevity.WhyWords, [why, .. causes!.Of(focus)]);
        }

        return new(Brevity.Cut(sentence, MaxSentenceWords), why, Brevity.Cut(remedy, RunAdvice.MaxWords))
        {
            Steps = [.. (focus?.Trail.Steps ?? []).Select(step => step + 1).Order()],
            Timeline = focus is null ? [] : IncidentTimeline.Of(_trial!, judgement, focus),
            LacksAnswer = reason is null || change is null,
            Change = change,
            Trail = focus?.Trail,
        };
    }

    private string? Workaround()
    {
        var restarts = (judgement.Impact?.Interventions ?? []).Where(done => done.IsWorkaround).ToList();
        var nodes = LimitText.NamedOrCounted(restarts.SelectMany(restart => restart.Subjects), "node");
        return restarts switch
        {
            [] => null,
            [{ Kind: InterventionKind.RestartAfterHang }, ..] =>
                $"{nodes} hung, a known defect of Kafka, and had to be restarted.",
            _ => $"KafkaChaos had to restart {nodes}, which takes a supervisor in production.",
        };
    }
}
