namespace KafkaChaos.Tool;

/// <summary>A line of the live page's table: one partition, or several that fare alike.</summary>
internal sealed record PartitionRow(string Tone, string Name, ReplicaWord Leader, IReadOnlyList<ReplicaWord> Isr);

/// <summary>A broker's name, or a count. The metadata may still name a broker that is down.</summary>
internal sealed record ReplicaWord(string Text, bool IsDown = false);

/// <summary>Lists a few partitions, and sums up many.</summary>
/// <param name="snapshot">Has them.</param>
/// <param name="isFailingOver">Whether new leaders are predicted, and not yet overdue.</param>
internal sealed class PartitionRows(ClusterSnapshot snapshot, bool isFailingOver)
{
    public const int MaxRows = 12;

    private readonly HashSet<string> _up = [.. snapshot.Nodes.Where(node => node.State == "up").Select(node => node.Name)];

    public IReadOnlyList<PartitionRow> All()
    {
        var partitions = snapshot.Partitions;
        if (partitions.Count <= MaxRows)
        {
            return [.. partitions.Select(Describe)];
        }

        var byTopic = partitions.CountBy(partition => (partition.Topic, Health: HealthOf(partition))).ToList();
        var sums = byTopic.Count <= MaxRows
            ? byTopic.Select(sum => (sum.Key.Health, Name: $"{Plurals.Count(sum.Value)} of {sum.Key.Topic}"))
            : partitions.CountBy(HealthOf).Select(sum => (Health: sum.Key, Name: Plurals.Count(sum.Value, "partition")));
        return
        [
            .. from sum in sums
               orderby sum.Health.IsLed, sum.Health.InSync - sum.Health.Replicas
               let isr = $"{Plurals.Count(sum.Health.InSync)} of {Plurals.Count(sum.Health.Replicas, "replica")} up and in sync"
               select new PartitionRow(ToneOf(sum.Health), sum.Name, new(sum.Health.IsLed ? "up" : "none up"), [new(isr)]),
        ];
    }

    private PartitionRow Describe(PartitionSnapshot partition) => new(
        ToneOf(HealthOf(partition)),
        $"{partition.Topic}/{partition.Partition}",
        partition.Leader is { } leader ? WordOf(leader) : new("none"),
        [.. partition.Isr.Order(StringComparer.Ordinal).Select(WordOf)]);

    private ReplicaWord WordOf(string broker) => new(broker, !_up.Contains(broker));

    private Health HealthOf(PartitionSnapshot partition) =>
        new(partition.Leader is { } leader && _up.Contains(leader), partition.Isr.Count(_up.Contains), partition.Replicas.Count);

    private string ToneOf(Health health) => health switch
    {
        { IsLed: false } when !isFailingOver || health.InSync == 0 => LiveWords.Failed,
        _ when !health.IsLed || health.InSync < health.Replicas => LiveWords.Inconclusive,
        _ => LiveWords.Passed,
    };

    private readonly record struct Health(bool IsLed, int InSync, int Replicas);
}
