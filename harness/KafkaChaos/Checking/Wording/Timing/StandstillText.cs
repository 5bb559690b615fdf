using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>The sentences about <see cref="Standstills"/>.</summary>
internal static class StandstillText
{
    public static string? OfProducers(Trial trial) => Of(trial, Standstills.Of(trial).Producers);

    public static string? OfConsumers(Trial trial) => Of(trial, Standstills.Of(trial).Consumers);

    /// <summary>Tells what never came back, and then the outage that cost the most time. All must be of one kind.</summary>
    public static string? Of(Trial trial, IReadOnlyList<Standstill> all)
    {
        var worst = all.DistinctBy(stopped => stopped.Undo).Select(stopped => Beside(stopped, all))
            .MaxBy(alike => Span.Total(alike.Select(stopped => stopped.Pause.Length)));
        var sentences =
            from stopped in all.Where(standstill => standstill.Stall.IsOpen).Union(worst ?? [])
            group stopped by stopped.Stall.IsOpen into alike
            orderby alike.Key descending
            let longest = Durations.Longest([.. alike.Select(standstill => standstill.Pause.Length)])
            select alike.Key
                ? $"{Subject(trial, [.. alike])} stopped, and was not back when the run ended ({longest} later)."
                : $"{Subject(trial, [.. alike])} stopped until {alike.First().Undo.Name} ({longest}).";
        return string.Join(' ', sentences) is { Length: > 0 } text ? text : null;
    }

    /// <summary>Tells one outage, and how much of it came after the last undo within it.</summary>
    public static string Brief(Trial trial, Standstill worst)
    {
        var together = Beside(worst, Standstills.Of(trial).All);
        var longest = together.MaxBy(other => (other.Stall.IsOpen, other.Pause.Length))!;
        var undo = LastUndoIn(longest);
        var step = undo.Step < 0 ? "the undo" : $"{(undo.Parent is null ? "" : "the start in ")}step {undo.Step + 1}";
        var sinceUndo = longest.Pause.To - undo.Requested;
        var delay = sinceUndo < longest.Pause.Length ? $"{Durations.Seconds(sinceUndo)} " : "";
        var end = longest.Stall.IsOpen ? "was not back when the run ended" : $"came back only {delay}after {step}";
        var length = Durations.Longest([.. together.Select(other => other.Pause.Length)]);
        var some = together.TrueForAll(other => LastUndoIn(other) == undo) ? "" : "some of it ";
        return $"{Subject(trial, together)} stopped for {length}, and {some}{end}.";

        FaultAction LastUndoIn(Standstill stopped) =>
            Disruptions.Undos(trial).Last(action => action.Requested <= Span.Later(stopped.Pause.To, stopped.Undo.Requested));
    }

    // Overlapping faults make one outage.
    private static List<Standstill> Beside(Standstill stopped, IEnumerable<Standstill> all) =>
    [
        .. all.Where(other => (other.Stall.Kind, other.IsOutage) == (stopped.Stall.Kind, stopped.IsOutage))
            .Where(other => other.Undo == stopped.Undo || other.Pause.Contains(stopped.Undo.Requested)),
    ];

    private static string Subject(Trial trial, List<Standstill> stopped)
    {
        var clients = Names.Some([.. stopped.Select(wait => wait.Client).Distinct()]);
        var partitions = Names.Some([.. stopped.Select(wait => $"{wait.Partition}").Distinct().Order(StringComparer.Ordinal)]);
        var writers = stopped.DistinctBy(wait => (wait.Client, wait.Partition)).Count();
        return stopped[0].Stall.Kind switch
        {
            StallKind.Quorum => "The quorum",
            StallKind.Read => $"Reading by {clients}",
            _ when writers == ProducerPauses.Of(trial, out _).Count => "All writing",
            _ when trial.Scenario.Load!.Producers.Count > 1 => $"Writing to {partitions} by {clients}",
            _ => $"Writing to {partitions}",
        };
    }
}
