using Confluent.Kafka;
using Confluent.Kafka.Admin;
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

    public void Check(KafkaRound round, WorkPart part, CoordinatorMap coordinators)
    {
        const string Request = "the offsets of a group from before";
        var served = _groups.Where(group => coordinators.Serves(group.Key)).ToList();
        if (served.Count == 0)
        {
            part.Skip(Request, "no earlier round left one");
        }

        foreach (var (group, (committed, _)) in served)
        {
            part.Ask(Request, () => round.DescribeOffsets(group, committed, KafkaRound.LastingPartitions));
        }

        // Any group will do. The commits of one that no later round used can stay in the active segment, which is never
        // compacted, so those with the most rounds come first.
        var isAnyCompacted = () => served
            .OrderByDescending(group => group.Value.Rounds)
            .Any(group => IsCompacted(round, group.Key, group.Value.Rounds, coordinators));

        // A read that fails only means that nothing was seen.
        (part with { Answers = [] }).Order(Compaction, () => _wasCompacted = _wasCompacted || isAnyCompacted());

        part.Observe(Compaction, _wasCompacted);
    }

    private static bool IsCompacted(KafkaRound round, string group, int rounds, CoordinatorMap coordinators)
    {
        using var reader = round.Consumer($"{KafkaRound.LastingTopic}-reader");
        var partition = InternalTopics.PartitionOf(group, coordinators.Partitions);
        reader.Assign(new TopicPartitionOffset(InternalTopics.Offsets, partition, Offset.Beginning));

        // The key of a commit has the group, and then the topic with its length before it.
        var key = $"{group}\0{(char)KafkaRound.LastingTopic.Length}{KafkaRound.LastingTopic}";
        var commits = 0;
        while (reader.Consume(round.Timeout) is { } read)
        {
            if (read.IsPartitionEOF)
            {
                return commits > 0 && commits < rounds * CoordinatedWork.CommitsOfGroup * KafkaRound.LastingPartitions;
            }

            commits += read.Message.Key.Contains(key, StringComparison.Ordinal) ? 1 : 0;
        }

        return false;
    }
}
