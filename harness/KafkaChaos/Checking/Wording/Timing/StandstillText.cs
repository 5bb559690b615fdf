using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>The sentences about <see cref="Standstills"/>.</summary>
internal static class StandstillText
{
    public static string? OfProducers(Trial trial)
    {
        // Of several outages, the one that stopped the most is told. Overlapping faults make one outage.
        var all = Standstills.Of(trial).Producers;
        var worst = all.Select(standstill => standstill.Undo).Distinct()
            .Select(undo => all.Where(standstill => standstill.Pause.Contains(undo.Requested)).ToList())
            .MaxBy(stopped => stopped.Count);
        var told = all.Where(standstill => standstill.Stall.IsOpen).Union(worst ?? []);
        return Describe(told, stopped => Writing(trial, stopped));
    }

    public static string? OfConsumers(Trial trial) => Describe(Standstills.Of(trial).Consumers, Reading);

    /// <summary>Tells one outage, and how much of it came after the last undo within it.</summary>
    public static string Brief(Trial trial, Standstill worst)
    {
        var (all, isRead) = (Standstills.Of(trial), worst.Stall.Kind == StallKind.Read);
        var together = (isRead ? all.Consumers : all.Producers).Where(other => other.Pause.Contains(worst.Undo.Requested)).ToList();
        var subject = isRead ? Reading(Who(together)) : Writing(trial, Who(together));
        var longest = together.Append(worst).MaxBy(other => (other.Stall.IsOpen, other.Pause.Length))!;
        var undo = LastUndoIn(longest);
        var step = undo.Step < 0 ? "the undo" : $"step {undo.Step + 1}";
        var end = longest.Stall.IsOpen
            ? "was not back when the run ended"
            : $"came back only {Durations.Seconds(longest.Pause.To - undo.Requested)} after {step}";
        var length = Durations.Longest([.. together.Append(worst).Select(other => other.Pause.Length)]);
        var some = together.TrueForAll(other => LastUndoIn(other) == undo) ? "" : "some of it ";
        return $"{subject} stopped for {length}, and {some}{end}.";

        FaultAction LastUndoIn(Standstill stopped) => Disruptions.Undos(trial).Last(action => action.Requested <= stopped.Pause.To);
    }

    /// <summary>Such as <c>All writing</c> or <c>Writing to orders/0</c>.</summary>
    public static string Writing(Trial trial, List<(string Client, PartitionName Partition)> stopped)
    {
        var partitions =
            Names.Some([.. stopped.Select(writer => writer.Partition.ToString()).Distinct().Order(StringComparer.Ordinal)]);
        var by = trial.Scenario.Load!.Producers.Count > 1 ? $" by {Clients(stopped)}" : "";
        return stopped.Count == ProducerPauses.Of(trial, out _).Count ? "All writing" : $"Writing to {partitions}{by}";
    }

    public static string Reading(List<(string Client, PartitionName Partition)> stopped) => $"Reading by {Clients(stopped)}";

    private static List<(string, PartitionName)> Who(IEnumerable<Standstill> stopped) =>
        [.. stopped.Select(standstill => (standstill.Client, standstill.Partition))];

    private static string Clients(List<(string Client, PartitionName Partition)> stopped) =>
        Names.Some([.. stopped.Select(waiting => waiting.Client).Distinct()]);

    // What never came back is told first.
    private static string? Describe(IEnumerable<Standstill> all, Func<List<(string, PartitionName)>, string> subject)
    {
        var sentences =
            from stopped in all.GroupBy(standstill => standstill.Stall.IsOpen)
            orderby stopped.Key descending
            let longest = Durations.Longest([.. stopped.Select(standstill => standstill.Pause.Length)])
            select stopped.Key
                ? $"{subject(Who(stopped))} stopped, and was not back when the run ended ({longest} later)."
                : $"{subject(Who(stopped))} stopped until the undo ({longest}).";
        return string.Join(' ', sentences) is { Length: > 0 } text ? text : null;
    }
}
