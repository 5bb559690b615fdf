using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Finds the nodes whose copy of some data differs from the others', and what had happened to them.</summary>
internal static class Deviants
{
    /// <returns>Those outside the majority; all of them if there is none.</returns>
    public static IEnumerable<string> Among<T>(IReadOnlyList<string> nodes, Func<string, T> copyOf) =>
        nodes.GroupBy(copyOf).Where(same => 2 * same.Count() <= nodes.Count).SelectMany(same => same);

    /// <returns>Null if no fault touched the disk of one of them.</returns>
    public static Reason? Explain(Trial trial, IReadOnlyList<string> deviants)
    {
        var last = trial.History.Of<FaultApplied>()
            .LastOrDefault(applied => applied.Fault.TouchesDisks() && deviants.Contains(applied.Node));
        return last is null ? null : new(
            $"{last.Node} went on serving after the {FindingText.Fault(last.Fault)} in step {last.Step + 1}, "
            + "although its data differs from the others'.");
    }
}
