using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>Names today's values that a target changes, each with its file and line. They are why a gate fails.</summary>
/// <param name="file">The text of the topology.</param>
/// <param name="imported">Null if that is a file of its own.</param>
internal sealed class DecidingLines(SourceFile file, ImportResult? imported)
{
    private const int MostTopics = 3;

    private YamlNode? Root => field ??= YamlDocument.Parse(file.Text, file.Path, new Problems());

    /// <returns>One sentence each.</returns>
    public IEnumerable<string> ChangedBy(TargetLayout target, Unit unit)
    {
        var (today, result) = (target.Today, target.Result);
        var topics = today.Topics.Zip(result.Topics).Where(topic => Differences(topic.First, topic.Second).Any()).ToList();
        var settings =
            from setting in result.Kafka?.Settings.Except(today.Kafka!.Settings) ?? []
            let value = ClusterSettings.Of(today).Kafka.GetValueOrDefault(setting.Key)
            select $"The brokers have {setting.Key}={value}{At(imported?.SourceOf(null, setting.Key), "kafka", "settings", setting.Key)}.";
        string?[] sentences =
        [
            target.Changes.Any(change => change is NodeEdit || change.Parts is [MachineSpread, ..]) ? OfNodes(today, unit) : null,
            .. topics.Take(MostTopics).Select(topic => $"Topic {topic.First.Name} has {Names.And(Differences(topic.First, topic.Second))}."),
            topics.Count > MostTopics ? $"And so on for {Plurals.Count(topics.Count - MostTopics, "more topic")}." : null,
            .. settings,
            today.Kafka?.Racks != result.Kafka?.Racks ? $"The brokers have no racks{At(OriginOf(Deciding.Racks), "kafka", "racks")}." : null,
        ];
        return sentences.OfType<string>();
    }

    private string OfNodes(Topology today, Unit unit)
    {
        var fullest = today.Visible.GroupBy(node => today.PlaceOf(node, unit)).MaxBy(place => place.Count())!;
        (Func<Node, bool> Is, string Noun, Deciding Value)[] kinds =
            [(node => node.CanVote, "voter", Deciding.Voters), (node => node.IsBroker, "broker", Deciding.Brokers)];
        var shares =
            from kind in kinds
            where fullest.Any(kind.Is)
            group $"{fullest.Count(kind.Is)} of {Plurals.Count(today.Nodes.Count(kind.Is), kind.Noun)}"
                by At(OriginOf(kind.Value), "zones") into alike
            select Names.And(alike) + alike.Key;
        return Names.Sentence($"{unit.Noun()} {fullest.Key} has {Names.And(shares)}");
    }

    private IEnumerable<string> Differences(TopicLayout today, TopicLayout next)
    {
        (bool Differs, string Key, object Value, string Setting)[] values =
        [
            (today.Replication != next.Replication, "replication", today.Replication, Mention.DefaultReplication),
            (today.MinInsyncReplicas != next.MinInsyncReplicas, Mention.Minimum, today.MinInsyncReplicas, Mention.Minimum),
            (today.UncleanElections != next.UncleanElections, Mention.Unclean, "true", Mention.Unclean),
        ];
        return
            from value in values
            where value.Differs
            select $"{value.Key} {value.Value}{At(imported?.SourceOf(today.Name, value.Setting), "topics", today.Name, value.Key)}";
    }

    private string? OriginOf(Deciding value) => imported?.Origins.GetValueOrDefault(value)?.Source;

    // In a file of our own, it is the line of the last of the keys that is there.
    private string At(string? origin, params string[] keys)
    {
        var node = imported is null ? YamlEdit.ValueOf(Root, "topology") ?? Root : null;
        foreach (var key in keys)
        {
            var entry = YamlEdit.Map(node).Entries.FirstOrDefault(entry => entry.Key.Value == key);
            origin = entry is null ? origin : $"{file.Path}:{entry.Key.At.Line}";
            node = entry?.Value;
        }

        return origin is null ? "" : $" ({origin})";
    }
}
