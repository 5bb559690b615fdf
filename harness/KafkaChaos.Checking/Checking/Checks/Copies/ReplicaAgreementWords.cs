using KafkaChaos.Histories;
using static KafkaChaos.Checking.FindingText;
using static KafkaChaos.Checking.LimitText;
using static KafkaChaos.Model.Plurals;

namespace KafkaChaos.Checking;

/// <summary>The words of <see cref="ReplicaAgreement"/>.</summary>
internal static class ReplicaAgreementWords
{
    public static Property Row => Property.Row(ReplicaAgreement.Property, "replicas agree", CheckRank.Corruption(1),
        PassNeed.Stress, ExcusedBy.Accepted, CheckTraits.OnlyAtEnd,
        "All in-sync replicas of a partition have the same records.", ReplicaAgreement.Check, Describe,
        TestRequest.Stated("replicas", expect => expect.ReplicasAgree, [PassNeed.Stress]));

    public static Finding Describe(ReplicaAgreementFact fact, Trial trial) => fact switch
    {
        { Comparisons.Count: 0 } => NothingCompared(fact, trial),
        { Differing.Count: > 0 } => Disagreement(fact, trial),
        { Incomplete.Count: > 0 } => Unread(fact, trial),
        _ => fact.Say($"In {Count(fact.Comparisons.Count, "partition")}, all in-sync replicas have the same records.", Figures(fact)),
    };

    private static Finding NothingCompared(ReplicaAgreementFact fact, Trial trial)
    {
        var cause = trial.History.Of<ReplicaComparisonBegan>().Any()
            ? "No partition of the load has records, a final read and two in-sync replicas, and is not compacted."
            : "The history has no comparison of replicas.";
        return fact.Say("No replicas were compared.").For(RunCauses.Of(trial.History) ?? new(cause));
    }

    private static Finding Unread(ReplicaAgreementFact fact, Trial trial)
    {
        var nodes = fact.Incomplete.SelectMany(comparison => comparison.Unread).Distinct().ToList();
        var unread = $"The logs of {Count(fact.Incomplete.Count, "partition")} could not be read on";
        var finding = fact.Say($"{unread} {List(nodes)}.", Figures(fact));
        if (fact.Verdict == Verdict.Passed)
        {
            return finding with { Note = "not all replicas were compared" };
        }

        var cause = trial.History.Of<ReplicaLogsMissing>().LastOrDefault()?.Reason ?? "The history has no reading of these replicas";
        var brief = $"{unread} {NamedOrCounted(nodes, "broker")}.";
        return finding.For(Reason.Of(cause, Reason.Again)) with { Brief = brief, Nodes = nodes };
    }

    private static Finding Disagreement(ReplicaAgreementFact fact, Trial trial)
    {
        var evidence =
            from comparison in fact.Differing
            from difference in comparison.Differences
            select new Evidence(comparison.Logs[^1].At, "log segments", Clause(comparison, difference)) { On = [.. comparison.Logs] };
        var first = fact.Differing[0];
        var summary = $"in-sync replicas differ in {Count(fact.Differing.Count, "partition")}";
        var statement = $"The {summary}, such as {Clause(first, first.Differences[0])}.";
        if (fact.Verdict == Verdict.Passed)
        {
            var allowed = Counted.AllowsLoss(trial) ? " The scenario allows lost records." : "";
            return fact.Say(statement + allowed, Figures(fact), evidence) with { Note = summary };
        }

        var deviants = fact.DeviantNodes.ToList();
        var partitions = fact.Differing.Select(comparison => comparison.Partition.ToString()).ToList();
        return fact.Say(statement, Figures(fact), evidence).For(DeviantReasons.Of(trial, deviants)) with
        {
            Brief = $"The in-sync replicas of {NamedOrCounted(partitions, "partition")} have different records.",
            Nodes = deviants,
            Partitions = partitions,
        };
    }

    private static string Clause(ReplicaComparison comparison, BlockDifference difference)
    {
        var copies = difference.Blocks.GroupBy(replica => replica.Value, replica => replica.Key).ToList();
        var haveSameCount = copies.DistinctBy(copy => copy.Key?.Records).Count() == 1;
        var parts = copies.Select((copy, index) => haveSameCount && index > 0
            ? $"other content on {List(copy)}"
            : $"{Count(copy.Key?.Records ?? 0, "record")} on {List(copy)}");
        return $"{comparison.Partition} at offsets {difference.First} to {difference.Last}: {string.Join("; ", parts)}";
    }

    private static Figure[] Figures(ReplicaAgreementFact fact) =>
        [new("partitions", fact.Comparisons.Count, "partitions"), new("differing", fact.Differing.Count, "partitions")];
}
