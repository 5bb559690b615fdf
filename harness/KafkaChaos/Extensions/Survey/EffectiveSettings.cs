using System.Globalization;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using Node = KafkaChaos.Model.Node;

namespace KafkaChaos.Extensions.Survey;

/// <summary>Asks which settings are in effect for brokers and topics, and tells those that the team stated.</summary>
internal sealed class EffectiveSettings(ICluster cluster)
{
    public const string Partitions = "the number of partitions";
    public const string Replicas = "the replication factor";

    /// <summary>The broker that always answers for topics, because another may give them other defaults.</summary>
    private Node Witness { get; } = cluster.Topology.AtLaunch.Brokers.First();

    public IEnumerable<SurveyQuestion> Questions(IEnumerable<TopicLayout> topics) =>
    [
        .. cluster.Topology.AtLaunch.Brokers.Select(broker =>
            new SurveyQuestion(SurveySubject.Broker, broker.Name, (admin, _) => OfBrokerAsync(admin, broker))),
        .. topics.Select(topic =>
            new SurveyQuestion(SurveySubject.Topic, topic.Name, (admin, _) => OfTopicAsync(admin, topic.Name))),
    ];

    /// <returns>Null if the team leaves the setting to its default.</returns>
    public string? StatedFor(Node broker, string name) =>
        broker.Settings.GetValueOrDefault(name) ?? cluster.Topology.Kafka!.Settings.GetValueOrDefault(name);

    /// <summary>Asks a broker for the settings of a topic, or without one, for its own. Secrets are left out.</summary>
    public static async Task<List<ConfigEntryResult>> DescribeAsync(IAdminClient admin, Node broker, string? topic)
    {
        // librdkafka sends the whole request to the broker that it names.
        var id = broker.Id.ToString(CultureInfo.InvariantCulture);
        List<ConfigResource> resources = [new() { Type = ResourceType.Broker, Name = id }];
        if (topic is not null)
        {
            resources.Add(new() { Type = ResourceType.Topic, Name = topic });
        }

        var results = await admin.DescribeConfigsAsync(resources, new() { RequestTimeout = SurveyQuestion.RequestTimeout });
        return
        [
            .. from entry in results[^1].Entries.Values
               where entry is { IsSensitive: false, Value: not null } && Harmless.IsSetting(entry.Name, entry.Value)
               select entry,
        ];
    }

    public static async Task<(int Partitions, int Replicas)> SizeOfAsync(IAdminClient admin, string topic)
    {
        var options = new DescribeTopicsOptions { RequestTimeout = SurveyQuestion.RequestTimeout };
        var described = await admin.DescribeTopicsAsync(TopicCollection.OfTopicNames([topic]), options);
        var partitions = described.TopicDescriptions[0].Partitions;
        return (partitions.Count, partitions.Min(partition => partition.Replicas.Count));
    }

    public async Task<SurveyValues> SettingsOfAsync(IAdminClient admin, string topic)
    {
        var values = new SurveyValues();
        foreach (var entry in await DescribeAsync(admin, Witness, topic))
        {
            if (entry.Source == ConfigSource.DynamicTopicConfig)
            {
                values.AddStated(entry.Name, entry.Value);
            }
            else
            {
                var origin = entry.Synonyms.Find(synonym => StatedFor(Witness, synonym.Name) is not null);
                values.Add(entry.Name, entry.Value, origin?.Name);
            }
        }

        return values;
    }

    // What is neither stated nor a default is the run's own, such as the listeners.
    private async Task<SurveyValues> OfBrokerAsync(IAdminClient admin, Node broker)
    {
        var values = new SurveyValues();
        foreach (var entry in await DescribeAsync(admin, broker, null))
        {
            if (StatedFor(broker, entry.Name) is not null)
            {
                values.AddStated(entry.Name, entry.Value);
            }
            else if (entry.Source == ConfigSource.DefaultConfig)
            {
                values.Add(entry.Name, entry.Value, null);
            }
        }

        return values;
    }

    private async Task<SurveyValues> OfTopicAsync(IAdminClient admin, string topic)
    {
        try
        {
            var values = await SettingsOfAsync(admin, topic);
            var size = await SizeOfAsync(admin, topic);
            return values.AddStated(Partitions, size.Partitions).AddStated(Replicas, size.Replicas);
        }
        catch (DescribeConfigsException refused) when (refused.Results[^1].Error.Code == ErrorCode.UnknownTopicOrPart)
        {
            return new SurveyValues().AddStated(Partitions, null);
        }
    }
}
