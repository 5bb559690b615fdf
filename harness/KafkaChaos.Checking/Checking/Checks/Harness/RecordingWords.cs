using KafkaChaos.Histories;
using static KafkaChaos.Model.Durations;
using static KafkaChaos.Model.Plurals;

namespace KafkaChaos.Checking;

/// <summary>The words of <see cref="Recording"/>.</summary>
internal static class RecordingWords
{
    public static Property Row => Property.Row(Recording.Property, "complete history", CheckRank.Unranked,
        PassNeed.OwnProof, ExcusedBy.Nothing, CheckTraits.OfRecords | CheckTraits.OnlyAtEnd | CheckTraits.Foundation,
        "The history has no gaps and doesn't contradict itself.", Recording.Check, Describe);

    public static Finding Describe(RecordingFact fact, Trial trial)
    {
        var history = trial.History;
        Figure[] figures = [new("gaps", fact.GapCount, "gaps")];
        if (fact.Verdict == Verdict.Passed)
        {
            return fact.Say(FactText.Sentences(Complete(history), SkippedFields(history)), figures);
        }

        var gaps = fact.Declared.Count > 0
            ? [.. fact.Declared.Select(gap => DeclaredGapWords.Describe(gap, history))]
            : Examples.Of(history, "history", [.. Flaws(fact).Take(Finding.MostEvidence)]);
        var more = fact.GapCount > FindingText.MostListed ? $"; and {fact.GapCount - FindingText.MostListed} more" : "";
        var named = string.Join("; ", gaps.Take(FindingText.MostListed).Select(gap => gap.Text));
        var subjects = fact.Declared.Count > 0 ? DeclaredGapWords.Subjects(trial) : [];
        var reason = new Reason(
            "What is missing may be what the cluster did wrong.",
            "Judge the whole file again, or record the run anew.");
        var statement = $"The history is incomplete or contradicts itself: {named}{more}.";
        return fact.Say(statement, figures, gaps.Concat(subjects)).For(reason) with
        {
            Brief = $"The run's history is incomplete or contradicts itself, in {Count(fact.GapCount, "place")}.",
        };
    }

    private static string Complete(History history) => DeclaredGaps.CountsItsLines(history)
        ? "The history has all lines that it says it has."
        : "The history has no gaps. Missing lines that leave no gap can't be noticed.";

    private static string? SkippedFields(History history)
    {
        var fields = history.Skipped.Select(field => $"{field.Name} of {field.Type} (line {field.Line})");
        return history.Skipped.Count > 0 ? $"Unknown fields were skipped: {FindingText.List(fields)}." : null;
    }

    private static IEnumerable<Flaw> Flaws(RecordingFact fact) => fact.InRecords.Select(RecordGapWords.FlawOf)
        .Concat(fact.InProbe.Select(ProbeGapWords.Describe))
        .Concat(fact.Impossible.Select(FlawOf));

    private static Flaw FlawOf(ImpossibleObservation observation) => observation switch
    {
        ImpossibleObservation.OfUnknownNode(var at, var node) => OfStranger(at, node),
        ImpossibleObservation.OfUnknownBroker(var at, var broker) => OfStranger(at, $"broker {broker}"),
        ImpossibleObservation.OfUnknownStep(var request, var steps) => new(
            request.At,
            $"step {request.Step + 1} was taken at {Seconds(request.At)}, but the scenario has {Count(steps, "step")}"),
        ImpossibleObservation.OfUnknownPartition(var state, var partitions) =>
            OfState(state, $"was observed, but the scenario gives {state.Topic} {Count(partitions, "partition")}"),
        ImpossibleObservation.OfLeaderOutsideIsr(var state) =>
            OfState(state, $"was led by broker {state.Leader}, which is not in its ISR [{string.Join(", ", state.InSync)}]"),
    };

    private static Flaw OfStranger(TimeSpan at, string node) =>
        new(at, $"{node} was observed at {Seconds(at)}, but the scenario has no such node");

    private static Flaw OfState(PartitionState state, string predicate) =>
        new(state.At, $"{state.Topic}/{state.Partition} {predicate}", EventSubject.State(state.Topic, state.Partition, state.At));
}
