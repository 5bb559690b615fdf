using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>A time in which a partition had too few replicas for an acknowledgement, and nothing was acknowledged: whoever wrote had to wait for a broker.</summary>
/// <param name="Partition">Which.</param>
/// <param name="Pause">From its last acknowledgement before to the first one after.</param>
/// <param name="Lacking">Brokers with replicas that were away or not in sync.</param>
/// <param name="Needed">How many replicas must be in sync.</param>
internal sealed record Shortage(PartitionName Partition, Span Pause, IReadOnlyList<int> Lacking, int Needed)
{
    // What is shorter may only have been seen late.
    private static readonly TimeSpan Least = TimeSpan.FromSeconds(1);

    /// <summary>Of one producer in one partition.</summary>
    public static IEnumerable<Shortage> Of(Trial trial, Timeline timeline, IReadOnlyList<Absence> absences, PartitionWriter writer)
    {
        var (partition, topology) = (writer.Partition, trial.Scenario.Topology);
        if (partition.Replicas is null || timeline.Began is not { } began)
        {
            yield break;
        }

        var needed = Planner.Needed(topology.Topics.First(topic => topic.Name == partition.Topic), writer.Load.Acks);
        var times = writer.Acknowledged(began, timeline.Ended);
        var pauses = times.Prepend(began).Zip(times.Append(timeline.Ended), (from, to) => new Span(from, to)).Where(pause => pause.Length >= Least);
        var names = topology.Brokers.ToDictionary(broker => broker.Id, broker => broker.Name);
        foreach (var pause in pauses)
        {
            // It changes with the in-sync set, and as brokers leave and come back.
            var marks = timeline.StatesAfter(partition, pause.From).Select(state => state.At).Concat(absences.SelectMany(one => new[] { one.From, one.Until ?? timeline.Ended }))
                .Where(at => at > pause.From && at < pause.To).Prepend(pause.From).Order().ToList();
            var (lasted, lacking) = (TimeSpan.Zero, new HashSet<int>());
            foreach (var (from, to) in marks.Zip(marks.Skip(1).Append(pause.To)))
            {
                var replicas = timeline.ReplicasAt(partition, from)!;
                var missing = Missing(replicas, from);
                if (replicas.Count - missing.Count < needed)
                {
                    lasted += to - from;
                    lacking.UnionWith(missing);
                }
            }

            if (lasted >= Least)
            {
                yield return new Shortage(partition, pause, [.. lacking.Order()], needed);
            }
        }

        List<int> Missing(IReadOnlyList<int> replicas, TimeSpan at)
        {
            var inSync = timeline.StateAt(partition, at)?.InSync ?? replicas;
            return [.. replicas.Where(id => !inSync.Contains(id) || absences.Any(one => one.Node == names.GetValueOrDefault(id) && one.Holds(at)))];
        }
    }
}
