using System.Text;
using System.Text.RegularExpressions;
using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Probing;
using KafkaChaos.Workloads;

namespace KafkaChaos.Extensions.Services;

/// <summary>Finds out which topics a service really uses, whatever the user has named.</summary>
internal sealed class TopicSurvey(Scenario scenario, ICluster cluster, InputIds ids, Recorder recorder)
{
    private const string RequestLogger = "kafka.request.logger";
    private const int RequestLines = 2000;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <summary>The topics that a group has subscribed to, or has committed offsets of.</summary>
    public List<string> Read()
    {
        var committed = recorder.Snapshot().Of<OffsetCommitted>().Select(commit => commit.Topic);
        return OfService(Subscriptions().Values.SelectMany(topics => topics).Concat(committed));
    }

    /// <summary>The topics of each group that has settled. A group of the new consumer protocol doesn't show them.</summary>
    public Dictionary<string, List<string>> Subscriptions()
    {
        using var admin = Admin();
        return admin.ListGroups(Timeout)
            .Where(group => group is { ProtocolType: "consumer", State: "Stable" })
            .ToDictionary(group => group.Group, group => group.Members.SelectMany(member => TopicsIn(member.MemberMetadata)).ToList());
    }

    /// <summary>The topics that have records, except the input, and whether an input's id is in them.</summary>
    public async Task<Dictionary<string, bool>> WrittenAsync(CancellationToken cancellationToken)
    {
        using var admin = Admin();
        var partitions = admin.GetMetadata(Timeout).Topics.ToDictionary(topic => topic.Topic, topic => topic.Partitions.Count);
        var written = new Dictionary<string, bool>();
        var others = OfService(partitions.Keys).Where(topic => topic != scenario.Service!.Input.Topic);
        foreach (var topic in others.Where(topic => partitions[topic] > 0))
        {
            var found = new HashSet<int>();
            await new TopicTail(cluster.Access, topic, partitions[topic]).ReadAllAsync(Take, Timeout, cancellationToken);

            void Take(ConsumeResult<byte[]?, byte[]?> record)
            {
                foreach (var part in OutputSearch.PartsOf(record.Message))
                {
                    ids.Find(part, found);
                }

                written[topic] = found.Count > 0;
            }
        }

        return written;
    }

    /// <summary>Has the brokers log their requests from now on, for <see cref="MissingAsync"/>.</summary>
    public Task LogRequestsAsync(CancellationToken cancellationToken) => BrokerLoggers.SetAsync(
        cluster.Brokers.Select(broker => (broker.Name, broker.Node.Id, broker.Endpoint)),
        cluster.Access.Security,
        new Dictionary<string, string> { [RequestLogger] = "DEBUG" },
        cancellationToken);

    /// <summary>The topics that a client has asked for, and that don't exist. librdkafka joins no group without its topic.</summary>
    public async Task<List<string>> MissingAsync(CancellationToken cancellationToken)
    {
        var logs = await Task.WhenAll(cluster.Brokers.Select(broker => broker.LastLinesAsync(RequestLines, cancellationToken)));
        var answers = logs.SelectMany(lines => lines).SelectMany(line => UnknownTopic.Matches(line.Text));
        return OfService(answers.Select(answer => answer.Groups["topic"].Value));
    }

    /// <param name="subscription">Of the consumer protocol: a version, and an array of topics.</param>
    internal static List<string> TopicsIn(byte[] subscription)
    {
        var reader = new KafkaReader(subscription, "a subscription");
        if (reader.Left < sizeof(short) + sizeof(int))
        {
            return [];
        }

        reader.Skip(sizeof(short));
        return [.. Enumerable.Range(0, reader.Int32()).Select(_ => Encoding.UTF8.GetString(reader.Bytes(reader.Int16())))];
    }

    private IAdminClient Admin() =>
        new AdminClientBuilder(new AdminClientConfig().To(cluster.Access)).SetLogHandler((_, _) => { }).Build();

    // Kafka, a schema registry, the run's probe and the scenario's own load have topics, too.
    private List<string> OfService(IEnumerable<string> topics) =>
    [
        .. topics.Distinct()
            .Where(topic => !topic.StartsWith('_') && topic != MetadataProbe.Topic && scenario.Load?.Uses(topic) != true)
            .Order(StringComparer.Ordinal),
    ];

    // The answer to a metadata request has the error UNKNOWN_TOPIC_OR_PARTITION.
    private static Regex UnknownTopic => field ??= new("""\{"errorCode":3,"name":"(?<topic>[\w.-]+)",""");
}
