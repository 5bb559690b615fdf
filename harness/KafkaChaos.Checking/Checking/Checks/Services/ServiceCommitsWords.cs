using KafkaChaos.Histories;
using static KafkaChaos.Model.Durations;
using static KafkaChaos.Model.Plurals;

namespace KafkaChaos.Checking;

/// <summary>The words of <see cref="ServiceCommits"/>.</summary>
internal static class ServiceCommitsWords
{
    private const string Remedy =
        "Let it retry a commit that fails, and upgrade its client library if that doesn't find the new coordinator.";

    public static Property Row => Property.Row(ServiceCommits.Property, "service commits", CheckRank.Unranked,
        PassNeed.OwnProof, ExcusedBy.Nothing, CheckTraits.OfService,
        "Your service went on committing its offsets.", ServiceCommits.Check, Describe);

    public static Finding Describe(ServiceCommitsFact fact, Trial trial)
    {
        var states = trial.ServiceStates;
        if (fact.HasNeverCommitted)
        {
            return fact.Say($"{states.Service.Name} never committed an offset.").For(new(
                $"Group {states.Group} had members, but no commit. So auto.offset.reset decides where it resumes.",
                "Commit each offset when its output is written. If the service keeps its offsets elsewhere, "
                + "use --never-commits (in a scenario: never-commits)."));
        }

        if (fact.Last is not { } last)
        {
            var caveat = states.IsGroupAssumed ? $" {AssumedGroup.Clause(states)}." : "";
            return fact.Say($"Group {states.Group} went on committing its offsets.{caveat}");
        }

        if (fact.Alternative is not null || states.IsGroupAssumed)
        {
            var doubt = fact.Alternative is { } other
                ? $"Group {last.Group} stopped, and group {other} went on. No member shows which is the service's."
                : $"{AssumedGroup.Clause(states)}. They stopped at {Seconds(last.At)}.";
            return fact.Say($"It is unknown whether {states.Service.Name} went on committing.")
                .For(new(doubt, AssumedGroup.Advice));
        }

        var stood = $"at offset {last.Offset} of {last.Topic}/{last.Partition}";
        if (fact.Pause is var (own, limit))
        {
            var pause = $"Group {states.Group} stood {stood} from {Seconds(last.At)} to {Seconds(fact.When!.Value.To)}.";
            var worked = $"{states.Service.Name} worked without a commit for {LimitText.Over(own, limit)}";
            return fact.Say($"{worked}, while the cluster could serve.")
                .Against(own, limit)
                .For(new(FactText.Sentences(pause, CoordinatorMove(trial, last)), Remedy));
        }

        var statement = $"{states.Service.Name} went on working, but stopped committing. "
            + $"A restart would repeat {Count(fact.Uncommitted, "input")}.";
        if (fact.Outage is { } outage)
        {
            return fact.Say(statement).For(outage.Reason);
        }

        var cause = FactText.Sentences(
            $"Group {states.Group} has stood {stood} since {Seconds(last.At)}.", CoordinatorMove(trial, last));
        return fact.Say(statement, [new("uncommitted", fact.Uncommitted, "inputs")]).For(new(cause, Remedy));
    }

    private static string? CoordinatorMove(Trial trial, OffsetCommitted last)
    {
        var timeline = trial.Timeline;
        if (Coordinators.OfGroup(trial, last.Group) is not { } offsets
            || timeline.StateAt(offsets, timeline.Began!.Value) is not { } first)
        {
            return null;
        }

        var moves =
            from next in timeline.StatesAfter(offsets, first.At)
            where next.Leader >= 0 && next.Leader != first.Leader
            let route = $"from {timeline.NameOf(first.Leader)} to {timeline.NameOf(next.Leader)}"
            select $"Its coordinator moved {route} at {Seconds(next.At)}.";
        return moves.FirstOrDefault();
    }
}
