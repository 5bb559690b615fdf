using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>An answer that is not the one of the first round.</summary>
/// <param name="Round">In which it came.</param>
/// <param name="Before">The answer of the first round; null if this is the first round.</param>
/// <param name="After">Null if the request was never made.</param>
internal sealed record WorkDifference(WorkDone Round, WorkAnswer? Before, WorkAnswer? After)
{
    public WorkAnswer Asked => (After ?? Before)!;
}

/// <summary>How the later rounds of everyday work compare with the first.</summary>
/// <param name="Verdict">Apart from the differences, which are its objections.</param>
/// <param name="Rounds">In their order.</param>
internal sealed record EverydayWorkFact(Verdict Verdict, IReadOnlyList<WorkDone> Rounds) : Fact(EverydayWork.Property, Verdict)
{
    /// <summary>How many requests were compared.</summary>
    public int Requests { get; init; }

    /// <summary>What was ruled out, with the reason.</summary>
    public IReadOnlyList<WorkAnswer> Untested { get; init; } = [];

    public IReadOnlyList<IntendedChange> Intended { get; init; } = [];

    /// <summary>Whether the first round, or the one after a stage, is missing.</summary>
    public bool LacksRound { get; init; }
}

/// <summary>
/// Only in <c>run upgrade</c>, and with <c>tests: release</c>. The run does a round of
/// <see href="upgrades.md#everyday-work">everyday work</see> before its load, and compares each later round with that.
/// Fails if a request gets another answer or an error, unless that is an
/// <see href="upgrades.md#intended-changes">intended change</see>. Also fails if a request gets no answer within 30 s,
/// or in a migration within minutes, unless the machine was overloaded for most of that round.
/// <para>A request is not tested if the first round was refused by a release, an image or a setting. After any other
/// error in the first round, the check is inconclusive. So it is if a request or the round after a stage is
/// missing.</para>
/// </summary>
/// <group>Records</group>
/// <pass>A first round, and a later one.</pass>
/// <events>Every <c>work</c>.</events>
internal static class EverydayWork
{
    public const string Property = "everyday-work";

    public static IEnumerable<EverydayWorkFact> Check(Trial trial)
    {
        if (!trial.Scenario.DoesEverydayWork || !trial.History.Recorded.EverydayWork)
        {
            return [];
        }

        var rounds = trial.History.Of<WorkDone>().ToList();
        if (rounds is not [{ Occasion: WorkOccasion.First } first, .. var later])
        {
            return [new(Verdict.Inconclusive, rounds) { LacksRound = true }];
        }

        var oracle = first.Answers.Where(answer => answer.Outcome == WorkOutcome.Answered).ToLookup(KeyOf);
        var differences = later.SelectMany(round => DifferencesIn(round, oracle))
            .ToLookup(difference => IntentOf(difference, first));
        var unanswered = first.Answers
            .Where(answer => answer.Outcome is not (WorkOutcome.Answered or WorkOutcome.Refused or WorkOutcome.Skipped))
            .Select(answer => new WorkDifference(first, Before: null, answer));
        var stages = trial.Scenario.TestsRelease ? [] : WorkDone.DueAfter(trial.Scenario.Steps);
        var afterStages = later.Where(round => round.Occasion == WorkOccasion.AfterStage).Select(round => round.Step);
        var lacksRound = stages.Any(step => !afterStages.Contains(step));
        return
        [
            new(lacksRound ? Verdict.Inconclusive : Verdict.Passed, rounds)
            {
                Objections = [.. unanswered.Concat(differences[null]).Select(ObjectionTo)],
                LacksRound = lacksRound,
                NotTested = later.Count == 0,
                Requests = oracle.Count,
                Untested = [.. Untested(first, later)],
                Intended = [.. differences.Select(alike => alike.Key).OfType<IntendedChange>()],
            },
        ];
    }

    private static (string Client, string Request) KeyOf(WorkAnswer answer) => (answer.Client, answer.Request);

    /// <summary>Whether a skipped answer stands for a request, for its part, or for all that its client asks.</summary>
    private static bool Covers(WorkAnswer skipped, WorkAnswer request) =>
        skipped.Outcome == WorkOutcome.Skipped
        && skipped.Client == request.Client
        && (skipped.Part is null
            || skipped.Request == request.Part
            || request.Request.EndsWith(skipped.Request, StringComparison.Ordinal));

    private static IEnumerable<WorkDifference> DifferencesIn(WorkDone round, ILookup<(string, string), WorkAnswer> oracle)
    {
        var changed = (
            from answer in round.Answers
            let before = oracle[KeyOf(answer)].ToList()
            where answer.Outcome != WorkOutcome.Skipped && (before.Count > 0 || answer.Part is null)
            where answer.Outcome != WorkOutcome.Answered || !before.Exists(old => old.Text == answer.Text)
            select new WorkDifference(round, before.FirstOrDefault(), answer)).ToList();

        // A part ends at its first error, which says more than the requests that it left out.
        var missing =
            from before in oracle.Select(answers => answers.First())
            where !round.Answers.Any(answer => KeyOf(answer) == KeyOf(before) || Covers(answer, before))
            select new WorkDifference(round, before, After: null);
        return changed.Concat(missing);
    }

    /// <returns>Null unless an upgrade across the release of an intended change explains the difference.</returns>
    private static IntendedChange? IntentOf(WorkDifference difference, WorkDone first) =>
        difference is { Before: { } before, After: { Outcome: WorkOutcome.Answered } after }
            ? IntendedChange.All.FirstOrDefault(change => change.Explains(before.Request, before.Text, after.Text)
                && !change.IsInAnyOf(first.Software.Values)
                && change.IsInAnyOf(difference.Round.Software.Values))
            : null;

    private static Objection ObjectionTo(WorkDifference difference)
    {
        var (round, outcome) = (difference.Round, difference.After?.Outcome);
        var provesNothing = round.Occasion == WorkOccasion.First || outcome is null or WorkOutcome.Broken;
        return new(outcome == WorkOutcome.TimedOut ? HarmKind.Delay : HarmKind.Violation, new(round.Began, round.At))
        {
            Subject = difference,
            Verdict = provesNothing ? Verdict.Inconclusive : Verdict.Failed,
        };
    }

    // What only a round with a lost zone left out was tested in the others.
    private static IEnumerable<WorkAnswer> Untested(WorkDone first, List<WorkDone> later)
    {
        var skipped = later.Where(round => round.Occasion != WorkOccasion.ZoneLost)
            .Select(round => round.Answers.Where(answer => answer.Outcome == WorkOutcome.Skipped))
            .DefaultIfEmpty([])
            .Aggregate((soFar, next) => soFar.IntersectBy(next.Select(KeyOf), KeyOf));

        // A part that the first round left out has no answers to compare with, whatever later rounds did.
        var withoutOracle = first.Answers.Where(answer => answer.Outcome == WorkOutcome.Refused
            || (answer.Outcome == WorkOutcome.Skipped && (answer.Part is null || answer.Part == answer.Request)));
        return withoutOracle.Concat(skipped).DistinctBy(KeyOf);
    }
}
