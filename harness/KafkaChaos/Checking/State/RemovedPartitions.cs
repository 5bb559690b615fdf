using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>Partitions that Kafka took out of its metadata. Brokers may go on serving them until they start again, so what is read of them proves nothing: all of it is lost.</summary>
internal sealed class RemovedPartitions
{
    private readonly Dictionary<(string Topic, int Partition), TimeSpan> _removed = [];

    private RemovedPartitions(History history)
    {
        foreach (var one in history.Of<ReplicaAssignment>().Where(one => one.Replicas.Count == 0))
        {
            _removed[(one.Topic, one.Partition)] = one.At;
        }

        // Created again, it is another one, whose log shows what is missing.
        foreach (var state in _removed.Count == 0 ? [] : history.Of<PartitionState>())
        {
            if (_removed.TryGetValue((state.Topic, state.Partition), out var at) && state.At > at)
            {
                _removed.Remove((state.Topic, state.Partition));
            }
        }
    }

    public static RemovedPartitions Of(History history) => RunAnalysis.PartOf(history, one => new RemovedPartitions(one));

    /// <summary>When it was seen to be gone; null where it is there.</summary>
    public TimeSpan? Removed(string topic, int partition) => _removed.TryGetValue((topic, partition), out var at) ? at : null;

    /// <summary>Why records are lost by it; null where no partition was removed.</summary>
    public Reason? Why(Scenario scenario) => _removed.Count == 0 ? null : new(
        $"Kafka removed {FindingText.List(_removed.Keys.Select(one => one.Topic).Distinct())} from its metadata at {FindingText.Seconds(_removed.Values.Min())}.",
        scenario.Steps.Any(step => step.Options is FaultOptions.Migration { ForgetsZnode: true }) ? Remedies.DeleteMigrationZnode : null);
}
