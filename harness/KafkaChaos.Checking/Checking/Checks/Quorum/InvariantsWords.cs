using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>The words of <see cref="Invariants"/>.</summary>
internal static class InvariantsWords
{
    public static Property Row => Property.Row(Invariants.Property, "node invariants", CheckRank.Corruption(3),
        PassNeed.OwnProof, ExcusedBy.Nothing, CheckTraits.None,
        "No node found its committed data inconsistent.", Invariants.Check, Describe);

    public static Finding Describe(InvariantsFact fact, Trial trial)
    {
        var first = fact.Reports[0];
        var nodes = fact.Reports.Where(line => line.Sign == first.Sign).Select(line => line.Node).Distinct().ToList();
        var statement = LimitText.NamedOrCounted(nodes, "node") + first.Sign switch
        {
            LogSign.DigestMismatch => $" reported a digest mismatch in the znodes{Onset(first, trial)}.",
            LogSign.UnmatchedCommit => " halted on a commit that was out of order.",
            LogSign.MetadataUnwritable => " had metadata that the cluster's metadata.version can't hold.",
            _ => " halted on a truncation of the metadata log below the high watermark.",
        };
        var evidence = fact.Reports.Select(line => new Evidence(line.At, line.Node, line.Text) { On = [line] });
        var reason = new Reason("No step or setting let a node lose committed data.", $"Read logs/{first.Node}.log.");
        return fact.Say(statement, evidence: evidence).For(reason) with { Brief = statement, Nodes = nodes };
    }

    // The log has the transaction only as a decimal number, in which nobody sees the epoch.
    private static string Onset(LogLine report, Trial trial) =>
        WrongDigest.In(report) is { BeginsEpoch: true } digest && digest.StepBehind(trial) is { } step
            ? $", from the first write after step {step + 1}"
            : "";
}
