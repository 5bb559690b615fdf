using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Puts a topic of another layout where a scenario names its only one: such a scenario means any topic.</summary>
internal sealed record TopicSwap(string Own, string Other)
{
    /// <returns>Null where the layout has that topic or none, or the scenario tells several apart.</returns>
    public static TopicSwap? Between(Topology own, Topology layout) =>
        own.Topics is [var only] && layout.Topics is [var first, ..] && layout.Topics.All(topic => topic.Name != only.Name) ? new(only.Name, first.Name) : null;

    public YamlNode In(YamlNode node) => node switch
    {
        YamlMap map => map with { Entries = [.. map.Entries.Select(entry => entry with { Value = In(entry) })] },
        YamlList list => list with { Items = [.. list.Items.Select(In)] },
        _ => node,
    };

    private YamlNode In(YamlEntry entry) => (entry.Key.Value, entry.Value) switch
    {
        ("topic", YamlScalar topic) when topic.Value == Own => YamlScalar.Of(Other),
        ("leader-of", YamlScalar partition) when partition.Value.StartsWith($"{Own}/", StringComparison.Ordinal) => YamlScalar.Of(Other + partition.Value[Own.Length..]),
        _ => In(entry.Value),
    };
}
