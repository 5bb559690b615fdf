using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>A pause in which a partition had too few replicas to acknowledge, so that its producer waited for a broker.</summary>
/// <param name="Partition">The partition.</param>
/// <param name="Pause">From the last acknowledgement before it to the first one after it.</param>
/// <param name="Lacking">The brokers with replicas that were away or out of sync.</param>
/// <param name="Needed">How many replicas must be in sync.</param>
internal sealed record Shortage(PartitionName Partition, Span Pause, IReadOnlyList<int> Lacking, int Needed)
{
    // What is shorter may only have been seen late.
    public static readonly TimeSpan Shortest = TimeSpan.FromSeconds(1);

    /// <summary>Those of one producer in one partition.</summary>
    public static IEnumerable<Shortage> Of(Trial trial, IReadOnlyList<Absence> absences, PartitionWriter writer)
    {
        var (timeline, partition) = (Timeline.Of(trial), writer.Partition);
        if (partition.Replicas is null || timeline.Began is not { } began)
        {
            return [];
        }

        var topic = trial.Scenario.Topology.Topics.First(layout => layout.Name == partition.Topic);
        var needed = Planner.Needed(topic, writer.Load.Acks);
        var times = writer.Acknowledged(began, timeline.Ended);
        return
            from pause in times.Prepend(began).Zip(times.Append(timeline.Ended), (start, end) => new Span(start, end))
            where pause.Length >= Shortest
            let tooFew = Pieces(trial, absences, partition, pause).Where(piece => piece.Available < needed).ToList()
            where Span.Total(tooFew.Select(piece => piece.Length)) >= Shortest
            select new Shortage(partition, pause, [.. tooFew.SelectMany(piece => piece.Missing).Distinct().Order()], needed);
    }

    /// <summary>Cuts a pause wherever the ISR changes, or a broker leaves or returns.</summary>
    private static IEnumerable<(TimeSpan Length, int Available, List<int> Missing)> Pieces(
        Trial trial, IReadOnlyList<Absence> absences, PartitionName partition, Span pause)
    {
        var timeline = Timeline.Of(trial);
        var names = trial.Scenario.Topology.Brokers.ToDictionary(broker => broker.Id, broker => broker.Name);
        var changes = timeline.StatesAfter(partition, pause.From).Select(state => state.At)
            .Concat(absences.SelectMany(absence => new[] { absence.From, absence.Until ?? timeline.Ended }));
        foreach (var (start, end) in pause.CutAt(changes))
        {
            var replicas = timeline.ReplicasAt(partition, start)!;
            var inSync = timeline.StateAt(partition, start)?.InSync ?? replicas;
            var away = absences.Where(absence => absence.Holds(start)).Select(absence => absence.Node).ToHashSet<string?>();
            var missing = replicas.Where(id => !inSync.Contains(id) || away.Contains(names.GetValueOrDefault(id))).ToList();
            yield return (end - start, replicas.Count - missing.Count, missing);
        }
    }
}
