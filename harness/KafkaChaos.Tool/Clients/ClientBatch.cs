using System.Globalization;
using static KafkaChaos.Scenarios.YamlEdit;

namespace KafkaChaos.Tool;

/// <summary>Writes the scenario of <c>run clients</c>: every library, with and without changes, in one loss of a zone.</summary>
internal static class ClientBatch
{
    public const string Name = "clients";

    private const int MaxPartitions = 12;
    private const int MinPartitions = 3;

    // Time is the subject: all clients are compared in one outage, and some never get over it. It outlasts librdkafka's
    // 60 s, so that only those need the undo.
    private static readonly TimeSpan MinOutage = TimeSpan.FromSeconds(70);
    private static readonly TimeSpan AfterFailover = TimeSpan.FromSeconds(30);

    /// <param name="layout">The cluster.</param>
    /// <param name="properties">The team's file of a producer; null if there is none.</param>
    /// <param name="problems">Gets the note of what is left out of that.</param>
    /// <exception cref="ScenarioException">The layout has no brokers, or the file can't be used.</exception>
    public static ClientComparison Of(Layout layout, string? properties, Problems problems)
    {
        var topology = layout.Read() with { Exists = false };
        if (!topology.Brokers.Any())
        {
            throw new ScenarioException([new Problem(layout.Name, 0, 0, "", "has no brokers, so no client can write", null, [])]);
        }

        var file = properties is null ? null : ClientPropertiesFile.Open(properties, true, Position.Whole(properties), "", problems)
            ?? throw new ScenarioException(problems.InOrder());
        var topic = TopicOf(topology);
        var rate = Math.Max(4 * topic.Partitions, 2 * JavaKeys.Count(topic.Partitions));
        var producers = new List<(Contender Contender, YamlMap Client)>();
        foreach (var library in ClientLibrary.All)
        {
            var stock = Parse($"{{ client: {library.Name}, rate: {rate}/s }}");
            var isTheTeams = file?.Libraries.Contains(library) == true;
            producers.Add((new(library.Name, library), stock));
            if (isTheTeams)
            {
                producers.Add((new($"{library.Name}-yours", library) { IsTheTeams = true }, file!.Into(stock, library, problems)));
            }

            producers.AddRange(Changed(producers[^1].Contender, producers[^1].Client, topology));
        }

        var read = ScenarioReader.ReadAgain(Scenario(layout, topology, topic, rate, producers), $"{Name}.yaml");
        if (read.Scenario?.Load!.Producers.Any(producer => producer.Acks == Acks.None) == true)
        {
            throw new ScenarioException([new Problem(properties!, 0, 0, "acks", "with acks=0 nothing is acknowledged, so no stall shows", null, [])]);
        }

        var item = new BatchItem(Name, read) { Skipped = Runnable.WhyNot(read.Required) };
        return new(item, [.. producers.Select(producer => producer.Contender)]);
    }

    /// <summary>The name of a library's consumer group.</summary>
    public static string ReaderOf(ClientLibrary library) => $"{library.Name}-reader";

    private static List<(Contender, YamlMap)> Changed(Contender plain, YamlMap client, Topology topology)
    {
        var settings = Map(ValueOf(client, "settings")).Entries.ToDictionary(entry => entry.Key.Value, entry => ((YamlScalar)entry.Value).Value);
        var candidates = ClientAdvice.Candidates(plain.Library, settings, HasWeakAcks(plain.Library, client, topology), topology);
        return
        [
            .. candidates.Select((change, index) => (
                new Contender($"{plain.Library.Name}-try-{index + 1}", plain.Library) { Base = plain.Name, Change = change },
                change.Aggregate(client, With))),
        ];

        static YamlMap With(YamlMap client, KeyValuePair<string, string> setting) => setting.Key == ClientAdvice.Acks
            ? Set(client, setting.Key, _ => YamlScalar.Of(setting.Value))
            : Set(client, "settings", all => Set(Map(all), setting.Key, _ => YamlScalar.Of(setting.Value)));
    }

    private static bool HasWeakAcks(ClientLibrary library, YamlMap client, Topology topology) =>
        ValueOf(client, ClientAdvice.Acks) is YamlScalar stated
            ? stated.Value != "all"
            : LibrarySettings.StockAcks(new(library) { JavaRelease = library == ClientLibrary.Java ? topology.Kafka!.QualifiedVersion : null }) != Acks.All;

    // Like the layout's best replicated topic, with a leader on every broker.
    private static TopicLayout TopicOf(Topology topology)
    {
        var brokers = topology.Brokers.Count();
        var model = topology.Topics.MaxBy(topic => topic.Replication)
            ?? new TopicLayout("orders", 1, Math.Min(brokers, 3), Math.Clamp(brokers - 1, 1, 2));
        return new(model.Name, Math.Clamp(brokers, MinPartitions, MaxPartitions), model.Replication, model.MinInsyncReplicas);
    }

    private static YamlMap Scenario(
        Layout layout, Topology topology, TopicLayout topic, int rate, List<(Contender Contender, YamlMap Client)> producers)
    {
        var failover = LayoutWaits.Failover(topology, isSilent: true, hasBrokers: true) + AfterFailover;
        var outage = Math.Ceiling((failover > MinOutage ? failover : MinOutage).TotalSeconds);

        // A loss is what the table is there to show for acks=1. The limit doesn't apply to producers with acks=all.
        var weak = producers.Count(producer => HasWeakAcks(producer.Contender.Library, producer.Client, topology));
        var mayLose = (long)(weak * rate * ClusterSettings.Of(topology).ReplicaLagMost.TotalSeconds);
        var readers = YamlText.Map(ClientLibrary.All.Select(library => (ReaderOf(library), $"{{ client: {library.Name} }}")));
        var root = Parse(string.Create(CultureInfo.InvariantCulture, $$"""
            question: How long does each client library stop when a zone loses power?
            tags: [clients]
            topology: {}
            load: { producers: {}, consumers: {{readers}} }
            steps:
              - { after: 5s, as: outage, power-off: { zone-of: { leader-of: {{YamlText.Word($"{topic.Name}/0")}} } } }
              - { after: {{outage}}s, power-on: { same-as: outage } }
            expect: { producer: { lost: { at-most: {{mayLose}} } } }
            """));
        var only = Parse($"{{ {YamlText.Word(topic.Name)}: {{ partitions: {topic.Partitions}, replication: {topic.Replication}, "
            + $"min.insync.replicas: {topic.MinInsyncReplicas} }} }}");
        root = Set(root, "topology", _ => Set(layout.Topology, "topics", _ => only));

        // A client that is slow to get over a failover is what the table is there to show. A layout without a failover fails.
        root = SurvivesEachZone(topology with { Topics = [topic] }) ? MayStopReader.Put(root, MayStop.AllClients) : root;
        return Set(root, "load", load => Set(Map(load), "producers", none =>
            producers.Aggregate(Map(none), (all, producer) => Set(all, producer.Contender.Name, _ => producer.Client))));
    }

    private static bool SurvivesEachZone(Topology topology) => topology.Nodes
        .GroupBy(node => node.Zone, node => node.Name)
        .Select(zone => Planner.Predict(topology, Acks.All, [.. zone], []))
        .All(left => left.QuorumSurvives && left.Topics.All(topic => topic.Writable));

    private static YamlMap Parse(string text) => (YamlMap)YamlDocument.Parse(text, $"{Name}.yaml", new Problems())!;
}
