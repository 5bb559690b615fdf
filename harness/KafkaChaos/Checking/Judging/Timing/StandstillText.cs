using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>The sentences about <see cref="Standstills"/>.</summary>
internal static class StandstillText
{
    public static string? OfProducers(Trial trial)
    {
        // Of several faults, the one that stopped the most is told.
        var worst = Standstills.Of(trial).Producers.GroupBy(standstill => standstill.Undo).MaxBy(stopped => stopped.Count());
        return worst is null ? null : $"{Writing(trial, Who(worst))} {UntilTheUndo(worst)}";
    }

    public static string? OfConsumers(Trial trial) =>
        Standstills.Of(trial).Consumers is { Count: > 0 } stopped ? $"{Reading(Who(stopped))} {UntilTheUndo(stopped)}" : null;

    /// <summary>Such as <c>All writing</c> or <c>Writing to orders/0</c>.</summary>
    public static string Writing(Trial trial, List<(string Client, PartitionName Partition)> stopped)
    {
        var partitions = Names.Some([.. stopped.Select(writer => writer.Partition.ToString()).Distinct().Order(StringComparer.Ordinal)]);
        var by = trial.Scenario.Load!.Producers.Count > 1 ? $" by {Clients(stopped)}" : "";
        return stopped.Count == ProducerPauses.Of(trial, out _).Count ? "All writing" : $"Writing to {partitions}{by}";
    }

    public static string Reading(List<(string Client, PartitionName Partition)> stopped) => $"Reading by {Clients(stopped)}";

    private static List<(string, PartitionName)> Who(IEnumerable<Standstill> stopped) =>
        [.. stopped.Select(standstill => (standstill.Client, standstill.Partition))];

    private static string Clients(List<(string Client, PartitionName Partition)> stopped) =>
        Names.Some([.. stopped.Select(waiting => waiting.Client).Distinct()]);

    private static string UntilTheUndo(IEnumerable<Standstill> stopped) =>
        $"stopped until the undo ({FindingText.Seconds(stopped.Max(standstill => standstill.Pause.Length))}).";
}
