using System.Globalization;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Workloads;

namespace KafkaChaos.Extensions.Survey;

/// <summary>The sample topics of a rehearsal, a few records in each, and the offsets of a group that has read them.</summary>
internal sealed class SampleRecords(
    ICluster cluster, IReadOnlyList<TopicLayout> topics, EffectiveSettings settings, TimeSpan timeout)
{
    private const string Group = "kafkachaos-sample";
    private const long SafeRetentionBytes = 1 << 20;

    // No rehearsal lasts this long, so such a retention can't remove anything.
    private static readonly TimeSpan SafeRetention = TimeSpan.FromHours(6);

    // The keys differ, so compaction keeps every record. Each is its record's value, too.
    private static readonly string[] Keys = ["first", "second", "third"];

    private readonly List<TopicPartition> _partitions = [.. topics.Select(topic => new TopicPartition(topic.Name, 0))];
    private List<TopicPartition> _lasting = [];

    /// <returns>The questions about what can't expire during the run.</returns>
    /// <exception cref="EnvironmentException">The cluster refused a topic or a record.</exception>
    public async Task<List<SurveyQuestion>> CreateAsync(IAdminClient admin, CancellationToken cancellationToken)
    {
        foreach (var request in TopicSetup.Requests(topics))
        {
            await new TopicSetup(cluster).CreateAsync(request.Select(SpecificationOf));
        }

        await Wait.UntilAsync("the settings of the sample topics", timeout, _ => FindLastingAsync(admin), cancellationToken);
        await WriteAsync(cancellationToken);
        await Wait.UntilAsync("the brokers to commit offsets", timeout, _ => ConsumeAsync(Commit), cancellationToken);

        var questions = new List<SurveyQuestion>();
        if (_lasting.Count > 0)
        {
            questions.Add(new(SurveySubject.Records, null, (_, _) => ConsumeAsync(ReadRecords)));
        }

        if (KeepsOffsets(cluster, settings))
        {
            questions.Add(new(SurveySubject.Offsets, null, (_, _) => ConsumeAsync(ReadOffsets)));
        }

        return questions;
    }

    /// <summary>Whether the brokers keep the offsets of an empty group for a whole run.</summary>
    public static bool KeepsOffsets(ICluster cluster, EffectiveSettings settings) => cluster.Brokers
        .Select(broker => settings.StatedFor(broker.Node, "offsets.retention.minutes"))
        .OfType<string>()
        .All(minutes => Reaches(minutes, SafeRetention.TotalMinutes));

    /// <summary>Whether a topic with these effective settings keeps a few records for a whole run.</summary>
    internal static bool KeepsRecords(IReadOnlyDictionary<string, string> topic) =>
        !topic["cleanup.policy"].Contains("delete", StringComparison.OrdinalIgnoreCase)
        || (Reaches(topic["retention.ms"], SafeRetention.TotalMilliseconds)
            && Reaches(topic["retention.bytes"], SafeRetentionBytes));

    // A negative limit is none.
    private static bool Reaches(string limit, double least) =>
        long.Parse(limit, CultureInfo.InvariantCulture) is var number && (number < 0 || number >= least);

    private static TopicSpecification SpecificationOf(TopicLayout topic) => new()
    {
        Name = topic.Name,
        NumPartitions = topic.Partitions,
        ReplicationFactor = (short)topic.Replication,
        Configs = new(topic.Settings),
    };

    private async Task<Look> FindLastingAsync(IAdminClient admin)
    {
        _lasting = [.. _partitions];
        foreach (var partition in _partitions)
        {
            // Any broker may come to lead, and then its own defaults decide.
            var views = await Task.WhenAll(
                cluster.Brokers.Select(broker => EffectiveSettings.DescribeAsync(admin, broker.Node, partition.Topic)));
            if (!views.All(view => KeepsRecords(view.ToDictionary(entry => entry.Name, entry => entry.Value))))
            {
                _lasting.Remove(partition);
            }
        }

        return new(true, "");
    }

    private async Task WriteAsync(CancellationToken cancellationToken)
    {
        // A topic's min.insync.replicas may rule out acks=all. The first survey waits until the records are replicated.
        var config = new ProducerConfig { Acks = Confluent.Kafka.Acks.Leader }.To(cluster.Access);
        config.MessageTimeoutMs = (int)timeout.TotalMilliseconds;
        using var producer = new ProducerBuilder<string, string>(config).SetLogHandler((_, _) => { }).Build();
        try
        {
            await Task.WhenAll(
                from partition in _partitions
                from key in Keys
                select producer.ProduceAsync(partition, new() { Key = key, Value = key }, cancellationToken));
        }
        catch (ProduceException<string, string> refused)
        {
            throw new EnvironmentException(
                "The brokers refused the records of a sample topic.",
                refused.DeliveryResult.Topic,
                refused.Error.Reason,
                "a topic that takes a few small records with keys",
                "check the topic's settings, and the brokers' logs in the run folder",
                refused);
        }
    }

    private Look Commit(IConsumer<string, string> consumer)
    {
        consumer.Commit(_partitions.Select(partition => new TopicPartitionOffset(partition, Keys.Length)));
        return new(true, "");
    }

    private SurveyValues ReadOffsets(IConsumer<string, string> consumer)
    {
        var values = new SurveyValues();
        foreach (var committed in consumer.Committed(_partitions, SurveyQuestion.RequestTimeout))
        {
            long? offset = committed.Offset.IsSpecial ? null : committed.Offset.Value;
            values.AddStated($"the committed offset in {committed.Topic}", offset);
        }

        return values;
    }

    private SurveyValues ReadRecords(IConsumer<string, string> consumer)
    {
        consumer.Assign(_lasting.Select(partition => new TopicPartitionOffset(partition, Offset.Beginning)));
        var unread = _lasting.ToDictionary(partition => partition.Topic, _ => Keys.ToHashSet());
        var values = new SurveyValues();
        while (unread.Count > 0)
        {
            var read = consumer.Consume(SurveyQuestion.RequestTimeout)
                ?? throw new TimeoutException($"{string.Join(", ", unread.Keys)} could not be read to the end");
            if (read.IsPartitionEOF && unread.Remove(read.Topic, out var missing))
            {
                values.AddStated($"the content of {read.Topic}", missing.Count == 0 ? "complete" : null);
            }
            else if (read.Message is { } record && record.Key == record.Value)
            {
                unread.GetValueOrDefault(read.Topic)?.Remove(record.Key);
            }
        }

        return values;
    }

    private Task<T> ConsumeAsync<T>(Func<IConsumer<string, string>, T> use) => OwnThread.GetAsync(() =>
    {
        var config = new ConsumerConfig { GroupId = Group, EnableAutoCommit = false, EnablePartitionEof = true }
            .To(cluster.Access);
        using var consumer = new ConsumerBuilder<string, string>(config).SetLogHandler((_, _) => { }).Build();
        return use(consumer);
    });
}
