using System.Globalization;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>Lets <c>leader-of</c> name a topic that a test created, which the scenario and its replay don't have.</summary>
internal static class UserLeaders
{
    private const string Key = "leader-of";

    /// <summary>Replaces each such target by the node that leads now. All else is left to the language.</summary>
    /// <exception cref="ScenarioException">Such a topic has no such partition, or nobody leads that.</exception>
    public static async Task<YamlMap> NameAsync(YamlMap request, Topology topology, Func<Task<ClusterSnapshot>> snapshotAsync)
    {
        if (!HasLeader(request))
        {
            return request;
        }

        var leaders = (await snapshotAsync()).Partitions
            .Where(partition => partition.Leader is not null && topology.Topics.All(topic => topic.Name != partition.Topic))
            .ToDictionary(
                partition => string.Create(CultureInfo.InvariantCulture, $"{partition.Topic}/{partition.Partition}"),
                partition => partition.Leader!);
        return Replace(request, leaders);
    }

    private static bool HasLeader(YamlMap map) =>
        map.Entries.Any(entry => entry.Key.Value == Key || (entry.Value is YamlMap inner && HasLeader(inner)));

    private static YamlMap Replace(YamlMap map, Dictionary<string, string> leaders) => map with
    {
        Entries =
        [
            .. map.Entries.Select(entry => entry.Value switch
            {
                YamlScalar partition when entry.Key.Value == Key && YamlEdit.ValueOf(map, "node") is null
                    && LeaderOf(partition.Value, leaders) is { } node => new YamlEntry(StepJson.Word("node"), StepJson.Word(node)),
                YamlMap inner => entry with { Value = Replace(inner, leaders) },
                _ => entry,
            }),
        ],
    };

    // The language doesn't know the test's topics, and would call this one unknown.
    private static string? LeaderOf(string partition, Dictionary<string, string> leaders)
    {
        var topic = partition.Split('/')[0];
        var isOfTest = leaders.Keys.Any(known => known.StartsWith($"{topic}/", StringComparison.Ordinal));
        return isOfTest && !leaders.ContainsKey(partition)
            ? throw new ScenarioException([Problem.Of(StepJson.Source, $"{partition} is no partition of {topic} that has a leader")])
            : leaders.GetValueOrDefault(partition);
    }
}
