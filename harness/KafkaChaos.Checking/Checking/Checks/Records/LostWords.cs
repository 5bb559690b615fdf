using KafkaChaos.Model;
using static KafkaChaos.Checking.FindingText;
using static KafkaChaos.Model.Plurals;

namespace KafkaChaos.Checking;

/// <summary>The words of <see cref="Lost"/>.</summary>
internal static class LostWords
{
    public static Property Row => Property.Row(Lost.Property, "lost records", CheckRank.Loss(4), PassNeed.Stress,
        ExcusedBy.Accepted, CheckTraits.OfRecords,
        "No acknowledged record was lost.", Lost.Check, Describe,
        TestRequest.Stated("producer.lost", expect => expect.Lost is not null, [PassNeed.Producers, PassNeed.Stress]));

    public static Finding Describe(LostFact fact, Trial trial)
    {
        if (fact.NotTested)
        {
            return fact.Say("No record was acknowledged, so this run proves nothing.", [new("acknowledged", 0, "records")])
                .For(RunCauses.Of(trial.History) ?? WhyNoneAcknowledged(trial.Ledger));
        }

        var byPartition = fact.Gone.CountBy(lost => lost.Log.Name).ToList();
        var producers = fact.Gone.Select(lost => lost.Session.Producer).Distinct().Order(StringComparer.Ordinal);
        var finding = fact.Say(Statement(fact, trial), Figures(fact, byPartition), EvidenceOf(fact, trial)) with
        {
            Brief = Brief(fact),
            Clients = fact.Count > 0 ? [.. producers] : null,
            Partitions = fact.Count > 0 ? byPartition.ConvertAll(partition => partition.Key) : null,
        };
        return finding.Against(fact.Count, fact.Allowed)
            .WhereInDoubt(RunCauses.OfFinalRead(trial))
            .WhereFailed(() => WhyLost(fact, trial) ?? WhyNothingLost(trial));
    }

    /// <summary>Adds to a failed finding of any check that it comes from a loss which the plan predicts.</summary>
    public static Finding AsPredicted(Finding finding)
    {
        const string Sentence = "That is as predicted.";
        return finding with
        {
            Statement = $"{finding.Statement} {Sentence}",
            Brief = finding.Brief is null ? null : $"{finding.Brief} {Sentence}",
        };
    }

    private static string Statement(LostFact fact, Trial trial)
    {
        var acks = trial.Scenario.Load!.Acks;
        var level = acks == Acks.Leader ? "1" : "0";
        var promised = $"{Count(fact.PromisedMore)} of them were acknowledged with acks=all, and none of these may be.";
        return FactText.Sentences(
            fact is { Count: 0, Unread: > 0 } ? Unread(fact) : FactText.Sentences(Loss(fact) + LimitOf(fact), Doubt(fact)),
            acks == Acks.All ? null : $"With acks={level}, an acknowledgement doesn't cover the replicas.",
            fact.PromisedMore > 0 ? promised : null);
    }

    private static string? Brief(LostFact fact) => fact switch
    {
        { Verdict: Verdict.Passed } => null,
        { Verdict: Verdict.Failed, Count: 0 } => FactText.Sentences("No record was lost.", fact.CountAllowance(fact.Allowed)),
        { PromisedMore: > 0 } => $"{Loss(fact)}, {Count(fact.PromisedMore)} of them despite acks=all.",
        { Verdict: Verdict.Failed } => FactText.Sentences($"{Loss(fact)}.", fact.CountAllowance(fact.Allowed)),
        { Count: > 0 } => $"{Loss(fact)}, and maybe more: the final read was incomplete.",
        { Unread: > 0 } => Unread(fact),
        _ => "The final read was incomplete, so the count of lost records may be too low.",
    };

    private static string Loss(LostFact fact) =>
        $"{Count(fact.Count)} of {Count(fact.Acknowledged)} acknowledged records were lost";

    private static string Unread(LostFact fact) =>
        $"{Count(fact.Unread)} of {Count(fact.Acknowledged)} acknowledged records were not read back. "
        + "Nothing shows whether they are gone.";

    private static string LimitOf(LostFact fact) =>
        fact is { Verdict: Verdict.Failed, Allowed: { Comparison: Comparison.AtMost, Bound: 0 } }
            ? ". The scenario allows no loss."
            : $" ({Allowed(fact.Allowed)}).";

    private static string? Doubt(LostFact fact) => fact switch
    {
        { Unread: > 0 } => $"Another {Count(fact.Unread)} could not be checked.",
        { UnprovenPartitions: > 0 } => $"But the final read of {Count(fact.UnprovenPartitions, "partition")} was incomplete.",
        _ => null,
    };

    private static Figure[] Figures(LostFact fact, List<KeyValuePair<string, int>> byPartition)
    {
        var times = fact.Gone.Select(lost => lost.Record.At).DefaultIfEmpty();
        return
        [
            new("acknowledged", fact.Acknowledged, "records"),
            new("lost", fact.Count, "records") { Id = FigureIds.LostRecords },
            new("cut off at the tail", fact.Gone.LongCount(lost => lost.Record.Acknowledged >= lost.Log.End?.EndOffset), "records"),
            Figure("lost span", times.Max() - times.Min()),
            .. byPartition.Select(partition => new Figure($"{partition.Key} lost", partition.Value, "records")),
        ];
    }

    private static IReadOnlyList<Evidence> EvidenceOf(LostFact fact, Trial trial)
    {
        if (fact.Count == 0)
        {
            return [];
        }

        var (causes, removed) = (new LossCauses(trial, trial.Timeline), trial.RemovedPartitions);
        var flaws = new List<Flaw>();
        foreach (var (log, session, record) in fact.Gone.Take(Finding.MostEvidence))
        {
            var cause = causes.Of(log, record.At, trial.Scenario.Load!.AcksOf(session.Producer) == Acks.All);
            var fate = $"{RecordText.AcknowledgedAt(record)}. {Search(log, removed)}";
            flaws.Add(RecordText.Flaw(log, session, record, fate) with { Cause = cause?.Fault });
        }

        return Examples.Of(trial.History, "delivery report", flaws);
    }

    private static string Search(PartitionLog log, RemovedPartitions removed) => removed.Removed(log.Topic, log.Partition) is { } at
        ? $"Kafka's metadata has no such partition since {Durations.Seconds(at)}"
        : $"The final read from {log.End!.StartOffset} to {Math.Min(log.End.Position, log.End.EndOffset)} did not find it";

    // A twin's predicted loss is not why the check failed.
    private static Reason? WhyLost(LostFact fact, Trial trial)
    {
        var objected =
            from lost in fact.Gone
            where fact.Objections.Any(objection => objection.Topic == lost.Log.Topic)
            select (lost.Log, lost.Record.At, trial.Scenario.Load!.AcksOf(lost.Session.Producer) == Acks.All);
        var isPartlyExcused = fact.Objections.Count > 0 && objected.LongCount() < fact.Count;
        return isPartlyExcused ? LossReasons.Of(trial, objected) : trial.LossesOfLoad.Reason;
    }

    private static Reason WhyNoneAcknowledged(Ledger ledger) => ledger.Errors.Count == 0
        ? new("Nothing was sent.", "Give the scenario a load.")
        : new(
            $"The sends ended with {ledger.Errors.MaxBy(error => error.Value.Count).Key}.",
            "Check that the topics are writable with these acks.");

    // A scenario that asks for a loss wants to see one.
    private static Reason? WhyNothingLost(Trial trial)
    {
        const string Cause = "No step took the power or the disk of a node. A process that ends leaves its records to the kernel.";
        var couldLose = trial.Faults.EffectsOf(kind => kind.TakesData).Any()
            || trial.Scenario.Load!.Acks != Acks.All
            || trial.Scenario.Topology.Topics.Any(topic => trial.Settings.HasUncleanElectionsWith(topic.UncleanElections));
        return couldLose ? null : new(Cause, LossReasons.ToLoseRecords(trial));
    }
}
