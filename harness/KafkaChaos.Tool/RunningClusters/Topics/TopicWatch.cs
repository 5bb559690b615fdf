using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Probing;

namespace KafkaChaos.Tool;

/// <summary>Records what happens to the team's own topics in a running cluster, from metadata and offsets alone.</summary>
internal sealed class TopicWatch : IDisposable
{
    // Beyond the timeouts, a new controller has to load the metadata and tell the brokers.
    private static readonly TimeSpan FailoverAllowance = TimeSpan.FromSeconds(10);

    private readonly Recorder _recorder;
    private readonly Dictionary<string, int> _brokerIds;
    private readonly TopicPoller _metadataPoller;
    private readonly TopicPoller _offsetPoller;
    private readonly AvailabilityTracker _availability;
    private readonly OffsetWatch _offsets;
    private readonly BrokerAbsences _absences = new();
    private readonly Dictionary<Confluent.Kafka.TopicPartition, IReadOnlyList<int>> _firstReplicas = [];
    private IReadOnlyList<PolledPartition> _partitions = [];
    private TimeSpan? _lastAnswer;
    private TimeSpan _longestGap;

    public TopicWatch(ICluster cluster, Recorder recorder)
    {
        var testTopic = cluster.Topology.Topics[0].Name;
        var minInSync = int.Parse(
            cluster.KafkaSettings.GetValueOrDefault("min.insync.replicas", "1"), CultureInfo.InvariantCulture);
        _recorder = recorder;
        _brokerIds = cluster.Topology.Brokers.ToDictionary(broker => broker.Name, broker => broker.Id);
        _metadataPoller = new TopicPoller(cluster.Access, testTopic);
        _offsetPoller = new TopicPoller(cluster.Access, testTopic);
        _availability = new AvailabilityTracker(minInSync, cluster.LongestSession + cluster.ElectionAtMost + FailoverAllowance);
        _offsets = new OffsetWatch(_offsetPoller, recorder);
    }

    /// <summary>Polls until cancelled, and then records what it could establish.</summary>
    public async Task RunAsync(CancellationToken token)
    {
        _recorder.Recorded += FollowBroker;
        try
        {
            await ObserverGroup.RunAsync(
                stop => [PollAvailabilityAsync(stop), PollMinInSyncAsync(stop), _offsets.RunAsync(stop)], token);
        }
        catch (OperationCanceledException) when (token.IsCancellationRequested)
        {
            _recorder.Record(Summarize());
        }
        finally
        {
            _recorder.Recorded -= FollowBroker;
        }
    }

    /// <summary>Waits for the state before the first fault, without which a loss would go unnoticed.</summary>
    /// <exception cref="WaitException">The cluster didn't report it.</exception>
    public Task WaitForBaselineAsync(TimeSpan timeout, CancellationToken token) =>
        WaitAsync("the end offsets and settings of your topics", timeout, FindBaselineObstacle, token);

    /// <summary>Waits until the team's partitions are in sync again, and their end offsets are compared.</summary>
    /// <exception cref="WaitException">That didn't happen in time.</exception>
    public Task FinishAsync(TimeSpan timeout, CancellationToken token)
    {
        _offsets.Finish();
        return WaitAsync("your topics to recover", timeout, FindRecoveryObstacle, token);
    }

    /// <summary>Whether the last poll showed a replica of the team's topics on a broker; true before the first poll.</summary>
    public bool HasReplicasOn(int broker) =>
        _lastAnswer is null || _partitions.Any(partition => partition.Replicas.Contains(broker));

    public void Dispose()
    {
        _metadataPoller.Dispose();
        _offsetPoller.Dispose();
    }

    private static Task WaitAsync(string condition, TimeSpan timeout, Func<string?> findObstacle, CancellationToken token) =>
        Wait.UntilAsync(
            condition,
            timeout,
            _ => Task.FromResult(findObstacle() is { } obstacle ? new Look(false, obstacle) : new Look(true, "")),
            token);

    private string? FindBaselineObstacle() => _offsets.LastRound switch
    {
        null => "no metadata",
        _ when _lastAnswer is null => "no metadata",
        { Unverified: [var partition, ..] } => $"no end offset of {partition}",
        _ => TopicsWithoutMinInSync().Select(topic => $"no settings of {topic}").FirstOrDefault(),
    };

    private string? FindRecoveryObstacle() => _offsets.LastRound switch
    {
        not { IsFinal: true } => "no metadata",
        { OutOfSync: [var partition, ..] } => $"{partition} is not in sync",
        { Unverified: [var partition, ..] } => $"no end offset of {partition}",
        _ => _availability.Unavailable.Select(topic => $"{topic} is not available").FirstOrDefault(),
    };

    private async Task PollAvailabilityAsync(CancellationToken token)
    {
        while (true)
        {
            if (await _metadataPoller.GetPartitionsAsync() is { } partitions)
            {
                _longestGap = LongestGap();
                (_partitions, _lastAnswer) = (partitions, _recorder.Now);
                foreach (var partition in partitions)
                {
                    _firstReplicas.TryAdd(partition.Key, partition.Replicas);
                }
            }

            // Even without an answer, brokers may have gone down.
            _availability.Update(_partitions, _recorder.Now).ForEach(_recorder.Record);
            await Task.Delay(_metadataPoller.Interval, token);
        }
    }

    // The owner of a topic may lower its minimum to get through an outage.
    private async Task PollMinInSyncAsync(CancellationToken token)
    {
        while (true)
        {
            var topics = TopicsWithoutMinInSync().Union(_availability.Unavailable);
            foreach (var (topic, minimum) in await _metadataPoller.GetMinInSyncAsync(topics).WaitAsync(token))
            {
                _availability.SetMinInSync(topic, minimum);
            }

            await Task.Delay(2 * _metadataPoller.Interval, token);
        }
    }

    private IEnumerable<string> Topics() => _partitions.Select(partition => partition.Topic).Distinct();

    private IEnumerable<string> TopicsWithoutMinInSync() => Topics().Where(topic => !_availability.KnowsMinInSync(topic));

    private TimeSpan LongestGap() => _recorder.Now - _lastAnswer is { } gap && gap > _longestGap ? gap : _longestGap;

    private void FollowBroker(HistoryEvent recorded)
    {
        if (_absences.Follow(recorded) is not var (node, isDown) || !_brokerIds.TryGetValue(node, out var broker))
        {
            return;
        }

        if (isDown)
        {
            _availability.BrokerDown(broker, recorded.At);
        }
        else
        {
            _availability.BrokerUp(broker);
        }
    }

    private TopicsWatched Summarize()
    {
        var last = _offsets.LastRound;
        var unverified = last is { IsFinal: true } ? last.Unverified : [.. _partitions.Select(partition => partition.Name)];
        var reassigned = _partitions.Count(partition =>
            !partition.Replicas.Order().SequenceEqual(_firstReplicas[partition.Key].Order()));
        return new TopicsWatched(
            Topics().Count(),
            _partitions.Count,
            _metadataPoller.Interval,
            _lastAnswer is null ? _recorder.Now : LongestGap(),
            NameSample.Of(unverified),
            NameSample.Of(last?.OutOfSync ?? []),
            NameSample.Of(_offsets.Deleted))
        {
            At = _recorder.Now,
            Reassigned = reassigned > 0 ? reassigned : null,
        };
    }
}
