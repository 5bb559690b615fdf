using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Probing;

namespace KafkaChaos.Runs;

/// <summary>Records when a fault stops a topic that no twin stands for, as one that a test has created or changed.</summary>
internal sealed class TwinlessTopics(Load load, RunStage stage, AllTopics topics)
{
    private static readonly TimeSpan PropagationTimeout = TimeSpan.FromSeconds(5);

    private readonly LeftoverTopics _leftovers = new(stage.Observers.Cluster.Access);
    private readonly HashSet<string> _stoppedLeftovers = [];
    private IReadOnlyList<BrokerPartition> _partitions = [];
    private Dictionary<string, int?> _minimums = [];

    /// <summary>Whether <see cref="RecordWrittenLeftoversAsync"/> has anything to decide.</summary>
    public bool HasStoppedLeftovers => _stoppedLeftovers.Count > 0;

    /// <summary>From now on, the topics that earlier tests created count only if this one writes to them.</summary>
    public async Task BeginTestAsync(CancellationToken token)
    {
        // Brokers hear of a topic a moment after its creation was answered, and by then the quorum has taken a later write.
        var (observers, began) = (stage.Observers, stage.Observers.Recorder.Now);
        await Wait.UntilAsync("a write of the quorum", PropagationTimeout, PollAsync, token)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var partitions = await topics.AskAllAsync(token);
        await _leftovers.BeginTestAsync(partitions.FindAll(partition => !InternalTopics.Contains(partition.Topic)), token);

        Task<Look> PollAsync(CancellationToken _) => Task.FromResult(new Look(observers.State.HasQuorumWrittenSince(began), ""));
    }

    /// <summary>Records the stopped topics of earlier tests that this one wrote to. The cluster must have recovered.</summary>
    public async Task RecordWrittenLeftoversAsync(CancellationToken token)
    {
        RecordStopped(await _leftovers.WrittenAmongAsync(_stoppedLeftovers, token));
        _stoppedLeftovers.Clear();
    }

    /// <summary>Reads the topics before a fault.</summary>
    /// <param name="isHealthy">If it isn't, their settings aren't read again, because a silent broker would delay the fault.</param>
    /// <param name="token">Ends it.</param>
    public async Task SurveyAsync(bool isHealthy, CancellationToken token)
    {
        _partitions = [.. (await topics.ReadAsync(token)).Where(partition => !InternalTopics.Contains(partition.Topic))];
        if (isHealthy)
        {
            using var poller = new TopicPoller(stage.Observers.Cluster.Access, SessionLoad.Topic);
            _minimums = await poller.GetMinInSyncAsync(_partitions.Select(partition => partition.Topic).Distinct());
        }
    }

    /// <param name="step">Has just been taken; from 0.</param>
    public void Record(int step)
    {
        var (recorder, brokers) = (stage.Observers.Recorder, stage.Observers.Topology.Brokers.ToList());
        var down = brokers.FindAll(broker => (stage.Nemesis.States[broker.Name] & NodeState.Down) != 0);

        // The nodes of a rolling step are back by now.
        var losses = recorder.Snapshot().Faults.ActionsOf(step)
            .Where(action => action.Kind.LosesNodes)
            .Select(action => brokers.Where(broker => action.Nodes.Contains(broker.Name)).Union(down))
            .Append(down)
            .Select(lost => lost.Select(broker => broker.Id).ToList())
            .ToList();
        var written = _partitions.Where(partition => load.Uses(partition.Topic)).Select(KindOf).ToHashSet();
        var stopped = _partitions.Where(partition => losses.Exists(lost => Stops(partition, lost)))
            .Where(partition => !written.Contains(KindOf(partition)))
            .Select(partition => partition.Topic)
            .Distinct()
            .ToLookup(_leftovers.Contains);
        _stoppedLeftovers.UnionWith(stopped[true]);
        RecordStopped([.. stopped[false]]);
    }

    private void RecordStopped(List<string> stopped)
    {
        var recorder = stage.Observers.Recorder;
        if (stopped.Count > 0)
        {
            recorder.Record(new TwinsMissing(stopped) { At = recorder.Now });
        }
    }

    private bool Stops(BrokerPartition partition, List<int> lost) =>
        partition.Replicas.Any(lost.Contains) && partition.Replicas.Except(lost).Count() < MinimumOf(partition);

    private int MinimumOf(BrokerPartition partition) => _minimums.GetValueOrDefault(partition.Topic) ?? 1;

    private (string Brokers, int Minimum) KindOf(BrokerPartition partition) =>
        (string.Join(' ', partition.Replicas.Order()), MinimumOf(partition));
}
