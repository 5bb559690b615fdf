using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Makes one small topic for each distinct set of the team's topic settings, and one without any.</summary>
internal sealed class SampleTopicChoice
{
    // Each has a replica on up to all brokers, whose heaps are small.
    private const int MostSets = 300;
    private const int LongestName = 200;
    private const int UsualReplicas = 3;
    private const string Minimum = "min.insync.replicas";

    private readonly Topology _topology;

    public SampleTopicChoice(Topology topology, OriginalSettings stated)
    {
        _topology = topology;
        var sets = stated.All.Where(CanApply).GroupBy(setting => setting.Topic!)
            .DistinctBy(topic => string.Join('\n', topic.Select(setting => setting.Line).Order(StringComparer.Ordinal)))
            .ToList();
        Topics =
            [Sample(0, "defaults", []), .. sets.Take(MostSets).Select((set, index) => Sample(index + 1, set.Key, set))];
        string?[] missing =
        [
            topology.HasUnknownTopics ? "your topics" : null,
            stated.LacksTopicSettings && !topology.HasUnknownTopics ? "your topics' own settings" : null,
            sets.Count > MostSets ? $"{sets.Count - MostSets} of {sets.Count} sets of topic settings" : null,
        ];
        Missing = [.. missing.OfType<string>()];
    }

    public IReadOnlyList<TopicLayout> Topics { get; }

    public IReadOnlyList<string> Missing { get; }

    private static bool CanApply(StatedSetting setting) => setting is { Topic: not null, Value: not null, Known: not null }
        && !RunLimits.ReachesOut(setting.Name) && !RunLimits.IsOfPlace(setting) && !RemovedSettings.IsObsolete(setting);

    private TopicLayout Sample(int number, string topic, IEnumerable<StatedSetting> stated)
    {
        var settings =
            stated.DistinctBy(setting => setting.Name).ToDictionary(setting => setting.Name, setting => setting.Value!);
        var written = settings.GetValueOrDefault(Minimum) ?? _topology.Kafka!.Settings.GetValueOrDefault(Minimum);
        var minimum = int.TryParse(written, out var count) ? count : 1;
        var replicas = Math.Min(Math.Max(UsualReplicas, minimum), _topology.AtLaunch.Brokers.Count());
        var letters = topic.Where(letter => char.IsAsciiLetterOrDigit(letter) || letter is '.' or '_' or '-');
        return new(
            $"sample-{number}-{string.Concat(letters.Take(LongestName))}", 1, replicas, minimum) { Settings = settings };
    }
}
