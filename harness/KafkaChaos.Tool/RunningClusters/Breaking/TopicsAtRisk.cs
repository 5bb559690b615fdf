using System.Globalization;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>What an experiment does to the topics that the cluster is there for.</summary>
/// <param name="Offline">Partitions that nobody can read or write meanwhile.</param>
/// <param name="Unwritable">Other partitions to which nobody can write with acks=all.</param>
internal sealed record TopicsAtRisk(IReadOnlyList<string> Offline, IReadOnlyList<string> Unwritable)
{
    /// <param name="topics">As the cluster tells of them, all replicas being in sync.</param>
    /// <param name="down">Sets of brokers that are down at the same time at some point.</param>
    public static TopicsAtRisk Of(IEnumerable<TopicAnswer> topics, IReadOnlyCollection<IReadOnlySet<int>> down)
    {
        var fewest = (from topic in topics
                      from partition in topic.Replicas.Select((replicas, number) => (replicas, number))
                      let live = down.Select(brokers => partition.replicas.Count(id => !brokers.Contains(id))).DefaultIfEmpty(partition.replicas.Count).Min()
                      let needed = int.TryParse(topic.Settings.GetValueOrDefault("min.insync.replicas"), NumberStyles.None, CultureInfo.InvariantCulture, out var least) ? Math.Min(least, partition.replicas.Count) : 1
                      where live < needed
                      select (Name: string.Create(CultureInfo.InvariantCulture, $"{topic.Name}/{partition.number}"), Live: live)).ToList();
        return new([.. fewest.Where(one => one.Live == 0).Select(one => one.Name)], [.. fewest.Where(one => one.Live > 0).Select(one => one.Name)]);
    }
}
