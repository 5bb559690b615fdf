using KafkaChaos.Histories;
using KafkaChaos.Planning;
using static KafkaChaos.Model.Plurals;

namespace KafkaChaos.Checking;

/// <summary>The words of <see cref="EverydayWork"/>.</summary>
internal static class EverydayWorkWords
{
    private const string Logs = "Read logs/clients and the nodes' logs in the run folder.";

    public static Property Row => Property.Row(EverydayWork.Property, "everyday work", CheckRank.Loss(14),
        PassNeed.OwnProof, ExcusedBy.AnyHost, CheckTraits.None,
        "Everyday requests got the same answers as before the first step.", EverydayWork.Check, Describe);

    public static Finding Describe(EverydayWorkFact fact, Trial trial)
    {
        var differences = fact.Deciding<WorkDifference>().DistinctBy(difference => difference.Asked.Request).ToList();
        var finding = fact switch
        {
            _ when differences.Count > 0 => OfDifferences(fact, differences, trial),
            { LacksRound: true } => fact.Say("A round of everyday work is missing.")
                .For(RunCauses.Of(trial.History) ?? new("The run did not get so far.", "See what the other checks say.")),
            { NotTested: true } => fact.Say("The cluster was never healthy and without a fault, so no later round ran."),
            _ => fact.Say(FactText.Sentences([OfPass(fact), .. LeadsOf(fact)])),
        };
        return finding with { Note = NoteOf(fact) };
    }

    private static string OfPass(EverydayWorkFact fact)
    {
        var occasions = fact.Rounds.Skip(1).CountBy(round => round.Occasion).Select(count => $"{count.Value} {Told(count.Key)}");
        var rounds = Count(fact.Rounds.Count - 1, "later round");
        return $"{Count(fact.Requests, "request")} got the first round's answers in {rounds}: {Names.And(occasions)}.";
    }

    private static IEnumerable<string> LeadsOf(EverydayWorkFact fact) =>
        from round in fact.Rounds
        from leader in round.Leaders.Where(round.Software.ContainsKey)
        let software = round.Software[leader]
        where round.Software.Values.Any(other => other != software && other.Split(' ')[0] == software.Split(' ')[0])
        group software by true into leads
        select $"While releases were mixed, {Names.And(leads.Distinct())} had the lead.";

    private static Finding OfDifferences(EverydayWorkFact fact, List<WorkDifference> differences, Trial trial)
    {
        var first = differences[0];
        var others = differences.Skip(1).Select(difference => difference.Asked.Request).ToList();
        var rest = others.Count > 0 && fact.Verdict == Verdict.Failed ? $"Other answers differ, too: {Names.Some(others)}." : null;
        var statement = FactText.Sentences($"{When(first.Round, trial)}, {Told(first)}.", NodesOf(first, fact.Rounds[0]), rest);
        var evidence = differences.Take(Finding.MostEvidence)
            .Select(shown => new Evidence(shown.Round.At, shown.Asked.Client, Told(shown)) { On = [shown.Round] });
        return fact.Say(statement, evidence: [.. evidence]).For(ReasonOf(first, trial)) with
        {
            Brief = ShortText.Brief($"{When(first.Round, trial)}, {first.Asked.Request} {Got(first)}."),
        };
    }

    private static Reason ReasonOf(WorkDifference difference, Trial trial) => difference switch
    {
        { Round.Occasion: WorkOccasion.First } => new("Without that answer, later ones can't be compared.", Logs),
        { After: null or { Outcome: WorkOutcome.Broken } } => new("The round was not done to its end.", Logs),
        _ when trial.Scenario.TestsRelease => new("The cluster had recovered, but no longer did what it did before.", Logs),
        _ => new(
            "The same client sent the same request before the upgrade, so your applications and tools may notice this, too.",
            $"Don't upgrade until the release's notes or its tracker explain it. {Logs}"),
    };

    private static string Told(WorkDifference difference) =>
        $"{difference.Asked.Request} by {difference.Asked.Client} {Got(difference)}";

    private static string Got(WorkDifference difference)
    {
        var now = difference.After switch
        {
            null => "was not asked",
            { Outcome: WorkOutcome.TimedOut } late => $"got no answer in time ({late.Text})",
            var answer => $"got \"{answer.Text}\"",
        };
        var earlier = difference is { Before: { } before, After: not null } ? $", and \"{before.Text}\" before" : "";
        return now + earlier;
    }

    private static string NodesOf(WorkDifference difference, WorkDone first)
    {
        var round = difference.Round;
        var releases = round.Software.GroupBy(node => node.Value, node => node.Key)
            .Select(nodes => $"{Names.Some([.. nodes.Order(StringComparer.Ordinal)])} ran {nodes.Key}");
        var before = first.Software.Values.Distinct().ToList();
        return FactText.Sentences(
            $"{string.Join("; ", releases)}.",
            round.Software.Values.Except(before).Any() ? $"The first round had {Names.And(before)}." : null,
            round.Leaders.Count > 0 ? $"{Names.And(round.Leaders)} had the lead." : null,
            difference.Asked.Via is { } node ? $"The request went to {node}." : null);
    }

    private static string When(WorkDone round, Trial trial) => round.Step is { } index
        ? $"{(round.Occasion == WorkOccasion.Mixed ? "In" : "After")} {UpgradeComparisonWords.StepOf(index, trial)}"
        : "Before the first step";

    private static string Told(WorkOccasion occasion) => occasion switch
    {
        WorkOccasion.Mixed => "amid a rolling restart",
        WorkOccasion.AfterStage => "after a stage",
        WorkOccasion.ZoneLost => "with a zone lost",
        _ => "after faults",
    };

    private static string NameOfUntested(WorkAnswer untested, WorkDone first)
    {
        var isAnyAnswered = first.Answers.Any(answer => answer.Part == untested.Part && answer.Outcome == WorkOutcome.Answered);
        return untested switch
        {
            { Part: null } => $"all requests of {untested.Client}",
            { Outcome: WorkOutcome.Refused, Part: var part } when !isAnyAnswered => part,
            _ => untested.Request,
        };
    }

    private static string? NoteOf(EverydayWorkFact fact)
    {
        var untested = fact.Untested.DistinctBy(answer => answer.Request)
            .GroupBy(answer => answer.Text.Split(": ", 2)[^1].TrimEnd('.'), answer => NameOfUntested(answer, fact.Rounds[0]))
            .Select(requests => $"{Names.Some([.. requests.Distinct()])} ({requests.Key})")
            .ToList();
        var changes = fact.Intended.Select(change => $"{change.Request} ({change.Rule.Source})").ToList();
        string?[] notes =
        [
            untested.Count > 0 ? $"Not tested: {string.Join("; ", untested)}" : null,
            changes.Count > 0 ? $"Changed on purpose: {string.Join("; ", changes)}" : null,
        ];
        return string.Join(". ", notes.OfType<string>()) is [_, ..] note ? note : null;
    }
}
