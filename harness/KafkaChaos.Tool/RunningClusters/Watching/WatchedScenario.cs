using System.Globalization;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>Writes down a cluster that somebody else runs as the scenario by which its run is judged.</summary>
internal static class WatchedScenario
{
    private const string Question = "Could clients write and read while the cluster was changed?";

    private const string Outside = "KafkaChaos saw this cluster from outside. It has no logs, disks or process states of the nodes, and saw only metadata and offsets of your topics.";

    private const string NoSettings = "The login may not read the brokers' settings, so the limits follow from Kafka's defaults.";

    private const double RateOfAPartition = 10;
    private const double MostRate = 1000;

    /// <param name="file">What the user says.</param>
    /// <param name="told">What the cluster says.</param>
    /// <param name="name">The scenario's.</param>
    /// <param name="topic">The name of the topic that is written to.</param>
    /// <exception cref="ScenarioException">The cluster can't have that topic, or what is expected of it.</exception>
    public static ReadResult Of(WatchFile file, ClusterAnswers told, string name, string topic)
    {
        var rate = Math.Min(MostRate, RateOfAPartition * told.Brokers.Count);

        // The nodes are for a run that breaks them.
        var place = file.Place with { Nodes = [] };
        return Read(
            name,
            [
                Entry("question", YamlText.Word(Question)),
                new(YamlScalar.Of("topology"), RunningTopology.Of(told, place, new Dictionary<string, int>(), file.Topic, topic)),
                Entry("load", YamlText.Map([("rate", $"{rate.ToString(CultureInfo.InvariantCulture)}/s"), ("acks", "all"), ("consumers", "1")])),
                .. file.Expect is { } expect ? new[] { new YamlEntry(YamlScalar.Of("expect"), expect) } : [],
                NotChecked(told),
            ]);
    }

    /// <summary>What a run can't show of such a cluster.</summary>
    /// <param name="told">What the cluster says.</param>
    /// <param name="more">What the user says of that.</param>
    public static YamlEntry NotChecked(ClusterAnswers told, params IEnumerable<string> more) =>
        Entry(RootReader.NotCheckedKey, YamlText.List(more.Append(Outside).Concat(HiddenByAcls(told)).Select(YamlText.Word)));

    /// <exception cref="ScenarioException">It has mistakes.</exception>
    public static ReadResult Read(string name, IReadOnlyList<YamlEntry> entries) =>
        ScenarioReader.ReadWatched(YamlText.Of(new YamlMap(default, 1, entries)), $"{name}.yaml") is var read && read.Scenario is null ? throw new ScenarioException(read.Problems) : read;

    private static IEnumerable<string> HiddenByAcls(ClusterAnswers told)
    {
        var hidesBrokers = told.Brokers.All(broker => broker.Settings is null);
        if (hidesBrokers)
        {
            yield return NoSettings;
        }

        var topics = TestTopic.TeamTopics(told).ToList();
        if (hidesBrokers || told.Brokers.Any(broker => broker.Settings?.ContainsKey("authorizer.class.name") == true))
        {
            yield return topics.Count == 0
                ? "The user sees none of your topics, so none was watched. It needs Describe and DescribeConfigs on them."
                : "Topics that the user may not describe were not watched.";
        }

        if (topics.Where(topic => topic.Settings.Count == 0).Select(topic => topic.Name).ToList() is { Count: > 0 } hidden)
        {
            yield return $"The user lacks DescribeConfigs on {Names.Some(hidden)}, so the brokers' min.insync.replicas was assumed.";
        }
    }

    private static YamlEntry Entry(string key, string value) => ((YamlMap)YamlDocument.Parse($"{key}: {value}", key, new Problems())!).Entries[0];
}
