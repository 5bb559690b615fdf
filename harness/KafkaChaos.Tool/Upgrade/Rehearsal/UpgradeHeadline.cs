using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>Says whether an upgrade is safe, and claims no more than was rehearsed.</summary>
internal sealed class UpgradeHeadline(UpgradeRehearsal rehearsal, BatchResult result)
{
    private readonly string _way = rehearsal.Way;
    private readonly List<BatchEntry> _ofRelease = [.. result.Entries.Where(rehearsal.TestsRelease)];

    /// <summary>What the runs lacked of the cluster.</summary>
    public IReadOnlyList<string> Missing { get; init; } = rehearsal.Missing;

    public bool IsUnsafe => OfStages.Any(entry => RehearsedRuns.IsUnsafe(entry.Outcome) || HadHungBroker(entry));

    public bool IsIncomplete => !IsUnsafe && !HasReleaseFailed && (LacksRun || rehearsal.UntestedPlugIns.Count > 0);

    private bool LacksRun => Unpassed().Exists(entry => Forward.Contains(entry.Name));

    private bool HasReleaseFailed => _ofRelease.Exists(entry => entry.Outcome == BatchOutcome.Failed);

    private IEnumerable<BatchEntry> OfStages => result.Entries.Except(_ofRelease)
        .Select(entry => entry with { Runs = [.. entry.Runs.Select(ApartFromOldBugs)] });

    /// <summary>The names of the two runs without which there is no answer.</summary>
    private IEnumerable<string> Forward => rehearsal.Items.Take(2).Select(item => item.Name);

    public string Write() => FactText.Sentences(
    [
        Answer(), .. Obstacles(), .. Conditions(), .. Remarks(), .. Notes(), .. rehearsal.Warnings, .. Workarounds(),
    ]);

    // A bug that the cluster has today is no reason against a stage, but an outage beside it still is.
    private static BatchRun ApartFromOldBugs(BatchRun run) => run is { Outcome: BatchOutcome.Known, Judgement: { } judgement }
        ? run with { Outcome = BatchOutcomes.Of(judgement with { Verdict = Verdict.Passed }) }
        : run;

    // Nobody restarts it in production. The hang is a race, so a try that was repeated counts, too.
    private static bool HadHungBroker(BatchEntry entry) => entry.Runs
        .SelectMany(run => run.Judgement?.Impact?.Interventions ?? [])
        .Any(intervention => intervention.Kind == InterventionKind.RestartAfterHang);

    private IEnumerable<string?> Remarks() => result.Entries
        .Where(entry => _ofRelease.Contains(entry) || entry.Outcome == BatchOutcome.Known)
        .Select(ReleaseRow.Remark);

    private string Answer()
    {
        var unpassed = Unpassed();
        var limit = Missing.Count == 0 ? "" : $" (rehearsed without {Names.And(Missing)})";

        if (IsUnsafe)
        {
            var ran = unpassed.Where(entry => entry.Outcome != BatchOutcome.NotRun);
            var hangs = OfStages.Where(HadHungBroker).Select(entry => $"a broker hung in {entry.Name}");
            var reasons = hangs.Prepend(OutcomesOf(ran)).Where(reason => reason.Length > 0);
            return $"Not every way {_way} is safe{limit}: {string.Join("; ", reasons)}.";
        }

        if (HasReleaseFailed)
        {
            return $"Don't go {_way} yet{limit}: the new release failed its scenarios.";
        }

        if (IsIncomplete)
        {
            var doubt = $"This doesn't tell whether the cluster can go {_way}{limit}";
            return LacksRun
                ? $"{doubt}: {OutcomesOf(unpassed)}."
                : $"{doubt}. Give your own image of each release, or add --without {string.Join(',', rehearsal.UntestedPlugIns)}.";
        }

        var subject = Missing.Count == 0
            ? "The cluster"
            : $"The rehearsal lacked {Names.And(Missing)}; apart from that, the cluster";
        var answer = $"{subject} can go {_way} while it is written, also if a zone fails on the way.";
        return unpassed.Count == 0 ? answer : $"{answer} Not every rollback is proven: {OutcomesOf(unpassed)}.";
    }

    private List<BatchEntry> Unpassed()
    {
        var tried = OfStages.Where(entry => entry.Outcome != BatchOutcome.Skipped).ToList();
        var untried = Forward.Except(tried.Select(entry => entry.Name)).Select(name => new BatchEntry(name, []));
        return [.. tried.Where(entry => entry.Outcome != BatchOutcome.Passed), .. untried];
    }

    private static string OutcomesOf(IEnumerable<BatchEntry> entries)
    {
        var byAbsence = entries.ToLookup(entry => entry.Outcome == BatchOutcome.NotRun);
        var outcomes = byAbsence[false].Select(entry => $"{entry.Name} {BatchOutcomes.Told(entry.Outcome, 1)}").ToList();
        if (byAbsence.Contains(true))
        {
            outcomes.Add($"{Names.And(byAbsence[true].Select(entry => entry.Name))} did not run");
        }

        return Names.And(outcomes);
    }

    private IEnumerable<string> Conditions()
    {
        if (rehearsal.Ticket.HasGuessedZones)
        {
            yield return "The zones of the nodes are a guess, so what it says of a lost zone holds only if they are right.";
        }

        foreach (var stage in rehearsal.Rollbacks.Keys.Where(stage => stage.BackCondition is not null))
        {
            yield return $"You can go back to {stage.Software} {stage.From} only {stage.BackCondition}.";
        }
    }

    // Later runs take the same stages, so each kind of obstacle is told once.
    private IEnumerable<string> Obstacles()
    {
        var failures = result.Entries.SelectMany(FindingsOf)
            .Where(finding => finding.Property is UpgradeComparison.Property or EverydayWork.Property)
            .Where(finding => finding.Verdict == Verdict.Failed)
            .DistinctBy(finding => (finding.Property, finding.ReasonCode))
            .Select(finding => finding.Statement);
        var unstarted =
            from entry in OfStages
            where entry.Outcome == BatchOutcome.NotStarted
            let summary = entry.Decisive!.Summary
            let seen = summary.Why is { } why ? $"{why.Split('\n')[0].TrimEnd('.')}." : null
            select FactText.Sentences($"Before the first stage: {summary.Sentence}", seen);
        return failures.Concat(unstarted.Take(1));
    }

    /// <summary>The changed defaults, untested requests, and alerts without metrics of the run that goes the whole way.</summary>
    private IEnumerable<string> Notes() =>
        from finding in result.Entries.Where(entry => entry.Name == rehearsal.Items[0].Name).SelectMany(FindingsOf)
        where finding.Property is UpgradeComparison.Property or EverydayWork.Property or AlertReactions.Property
        where finding.Note is not null
        select $"{finding.Note}.";

    private IEnumerable<string> Workarounds() =>
        from entry in result.Entries
        from workaround in entry.Runs.Select(run => run.Judgement?.Workaround).OfType<string>().Distinct()
        select $"In {entry.Name}, {workaround}";

    private static IEnumerable<Finding> FindingsOf(BatchEntry entry) => entry.Decisive?.Judgement?.Findings ?? [];
}
