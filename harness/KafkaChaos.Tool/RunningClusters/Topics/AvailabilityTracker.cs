using System.Collections.Concurrent;
using Confluent.Kafka;
using KafkaChaos.Histories;
using KafkaChaos.Probing;

namespace KafkaChaos.Tool;

/// <summary>Turns polls of the metadata into changes of the availability of the team's partitions.</summary>
/// <remarks>
/// The metadata counts on a dead broker until its session ends, and without a quorum forever. So a broker that is
/// known to be down counts as out of sync.
/// </remarks>
/// <param name="defaultMinInSync">The brokers' setting, for topics whose own is unknown.</param>
/// <param name="failoverTime">How long the election of another leader may take.</param>
internal sealed class AvailabilityTracker(int defaultMinInSync, TimeSpan failoverTime)
{
    private readonly ConcurrentDictionary<string, int> _minInSync = [];
    private readonly ConcurrentDictionary<int, TimeSpan> _downSince = [];
    private readonly ConcurrentDictionary<TopicPartition, PartitionAvailability> _states = [];
    private readonly Dictionary<TopicPartition, TimeSpan> _leaderlessSince = [];
    private TimeSpan _lastPoll;

    /// <summary>The topics with a partition that is offline or below its minimum.</summary>
    public IReadOnlySet<string> Unavailable =>
        _states.Where(state => state.Value != PartitionAvailability.Available).Select(state => state.Key.Topic).ToHashSet();

    public bool KnowsMinInSync(string topic) => _minInSync.ContainsKey(topic);

    public void SetMinInSync(string topic, int? minimum) => _minInSync[topic] = minimum ?? defaultMinInSync;

    public void BrokerDown(int broker, TimeSpan at) => _downSince.TryAdd(broker, at);

    public void BrokerUp(int broker) => _downSince.TryRemove(broker, out _);

    /// <returns>One event for each topic and new state.</returns>
    public List<TopicAvailabilityChanged> Update(IReadOnlyList<PolledPartition> partitions, TimeSpan now)
    {
        var changed = new List<(PolledPartition Partition, PartitionAvailability State)>();
        foreach (var partition in partitions.Where(partition => KnowsMinInSync(partition.Topic)))
        {
            var state = Classify(partition, now);
            if (_states.TryGetValue(partition.Key, out var previous))
            {
                if (state != previous)
                {
                    _states[partition.Key] = state;
                    changed.Add((partition, state));
                }
            }
            else if (partition.Leader >= 0)
            {
                // A partition that is still being created has no leader yet, and nobody misses it.
                _states[partition.Key] = PartitionAvailability.Available;
            }
        }

        foreach (var key in _states.Keys.Except(partitions.Select(partition => partition.Key)))
        {
            _minInSync.TryRemove(key.Topic, out _);
            _leaderlessSince.Remove(key);
            if (_states.TryRemove(key, out var last) && last != PartitionAvailability.Available)
            {
                changed.Add((new PolledPartition(key, -1, [], []), PartitionAvailability.Deleted));
            }
        }

        var events = changed.GroupBy(change => (change.Partition.Topic, change.State), change => change.Partition)
            .Select(group => Describe([.. group], group.Key.State, now))
            .ToList();
        _lastPoll = now;
        return events;
    }

    private PartitionAvailability Classify(PolledPartition partition, TimeSpan now)
    {
        var live = LiveInSync(partition).Count();
        var isElectionOverdue = _downSince.TryGetValue(partition.Leader, out var since) && now - since > failoverTime;
        if (HasNoLeaderComing(partition, now) || live == 0 || isElectionOverdue)
        {
            return PartitionAvailability.Offline;
        }

        return live < Needed(partition) ? PartitionAvailability.UnderMinIsr : PartitionAvailability.Available;
    }

    // A broker names no leader once that has lost its session, although an election is about to replace it. Only a
    // partition that can't get one is left with a single replica in its ISR.
    private bool HasNoLeaderComing(PolledPartition partition, TimeSpan now)
    {
        if (partition.Leader >= 0)
        {
            _leaderlessSince.Remove(partition.Key);
            return false;
        }

        _leaderlessSince.TryAdd(partition.Key, now);
        return partition.InSync.Count <= 1 || now - _leaderlessSince[partition.Key] > failoverTime;
    }

    // A minimum above the number of replicas is no outage that a fault caused.
    private int Needed(PolledPartition partition) =>
        Math.Min(_minInSync.GetValueOrDefault(partition.Topic), partition.Replicas.Count);

    private IEnumerable<int> LiveInSync(PolledPartition partition) =>
        partition.InSync.Where(broker => !_downSince.ContainsKey(broker));

    private TopicAvailabilityChanged Describe(List<PolledPartition> partitions, PartitionAvailability state, TimeSpan now)
    {
        // ZooKeeper keeps the last leader in the ISR of a partition that has none.
        var missing = partitions.SelectMany(partition =>
            partition.Leader < 0 ? partition.Replicas : partition.Replicas.Except(LiveInSync(partition)));
        return new TopicAvailabilityChanged(
            partitions[0].Topic,
            [.. partitions.Select(partition => partition.Key.Partition.Value).Order()],
            _lastPoll,
            state,
            partitions.Min(partition => partition.Replicas.Count),
            partitions.Max(Needed),
            [.. missing.Distinct().Order()])
        {
            At = now,
        };
    }
}
