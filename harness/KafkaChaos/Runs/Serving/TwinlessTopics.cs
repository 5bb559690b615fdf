using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Probing;

namespace KafkaChaos.Runs;

/// <summary>Records when a fault stops a topic that no twin stands for, as one that a test has created or changed.</summary>
internal sealed class TwinlessTopics(Load load, RunStage stage, AllTopics topics)
{
    private IReadOnlyList<BrokerPartition> _partitions = [];
    private Dictionary<string, int?> _minimums = [];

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
            .ToList();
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
