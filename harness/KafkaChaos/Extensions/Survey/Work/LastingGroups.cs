using System.Text;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Survey;

/// <summary>The groups of earlier rounds, which new coordinators must load from a log that was compacted in between.</summary>
internal sealed class LastingGroups
{
    private const string Compaction = $"a compaction of {InternalTopics.Offsets}";

    private readonly Dictionary<string, (int Round, int Rounds)> _groups = [];
    private bool _wasCompacted;

    /// <summary>Has the brokers compact within seconds, and not after a week.</summary>
    public static void HastenCompaction(KafkaRound round)
    {
        var topic = new ConfigResource { Type = ResourceType.Topic, Name = InternalTopics.Offsets };
        List<ConfigEntry> settings =
        [
            new() { Name = "segment.ms", Value = "1000", IncrementalOperation = AlterConfigOpType.Set },
            new() { Name = "min.cleanable.dirty.ratio", Value = "0.01", IncrementalOperation = AlterConfigOpType.Set },
        ];
        round.Admin.IncrementalAlterConfigsAsync(new() { [topic] = settings }, new() { RequestTimeout = round.Timeout })
            .GetAwaiter().GetResult();
    }

    /// <summary>Notes the groups of a round. After a failure, nobody knows what they have committed.</summary>
    public void Add(IEnumerable<string> groups, int round, bool hasSucceeded)
    {
        foreach (var group in groups)
        {
            _groups[group] = (round, _groups.GetValueOrDefault(group).Rounds + 1);
        }

        if (!hasSucceeded)
        {
            _groups.Clear();
        }
    }

    public void Check(KafkaRound round, WorkPart part, Coordinators coordinators)
    {
        const string Request = "the offsets of a group from before";
        var served = _groups.Where(group => coordinators.Serves(group.Key)).ToList();
        if (served.Count == 0)
        {
            part.Skip(Request, "no such group has a coordinator");
        }

        served.ForEach(group => part.Ask(Request, () => round.DescribeOffsets(group.Key, group.Value.Round, KafkaRound.LastingPartitions)));
        _wasCompacted = _wasCompacted || served.Take(1).Any(group => IsCompacted(round, group.Key, group.Value.Rounds, coordinators));
        part.Add(Compaction, _wasCompacted ? WorkOutcome.Answered : WorkOutcome.Skipped, _wasCompacted ? "seen" : "no round saw one");
    }

    private static bool IsCompacted(KafkaRound round, string group, int rounds, Coordinators coordinators)
    {
        var config = new ConsumerConfig { GroupId = group, EnableAutoCommit = false, EnablePartitionEof = true, FetchWaitMaxMs = 10 };
        using var reader = new ConsumerBuilder<byte[], Ignore>(config.To(round.Access))
            .SetLogHandler((_, _) => { })
            .Build();
        var partition = InternalTopics.PartitionOf(group, coordinators.Partitions);
        reader.Assign(new TopicPartitionOffset(InternalTopics.Offsets, partition, Offset.Beginning));

        // The key of a commit has the group, and then the topic with its length before it.
        var key = Encoding.ASCII.GetBytes($"{group}\0{(char)KafkaRound.LastingTopic.Length}{KafkaRound.LastingTopic}");
        var commits = 0;
        while (reader.Consume(round.Timeout) is { } read)
        {
            if (read.IsPartitionEOF)
            {
                return commits > 0 && commits < rounds * CoordinatedWork.CommitsOfGroup * KafkaRound.LastingPartitions;
            }

            commits += read.Message.Key.AsSpan().IndexOf(key) >= 0 ? 1 : 0;
        }

        return false;
    }
}
