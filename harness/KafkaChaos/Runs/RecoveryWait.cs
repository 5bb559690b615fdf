using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Runs;

/// <summary>Waits until a cluster is healthy and accepts writes again.</summary>
/// <remarks>Create it before the faults, because it tells the state after them from the one before.</remarks>
internal sealed class RecoveryWait(Scenario scenario, RunObservers observers)
{
    // This is longer than brokers take to tell each other who is in sync.
    private static readonly TimeSpan Steady = TimeSpan.FromSeconds(1);

    private readonly ICluster _cluster = observers.Cluster;
    private readonly ClusterState _state = observers.State;

    private readonly InSyncRecovery _inSync = new(observers.State, scenario.Topology)
    {
        Steady = observers.Cluster.IsSupervised ? Steady : TimeSpan.Zero,
        Now = () => observers.Recorder.Now,
    };

    /// <param name="hasWaitedAlready">Whether a step has waited for it in vain, which then counts.</param>
    /// <param name="token">Ends the wait.</param>
    /// <exception cref="WaitException">The cluster didn't recover in time.</exception>
    public async Task WaitAsync(bool hasWaitedAlready, CancellationToken token)
    {
        // A producer that gave up has a new client, and the probe must find a server. Both must show that they can write.
        var recorder = observers.Recorder;
        var began = recorder.Now;
        var acknowledged = _state.Partitions.Keys.ToDictionary(key => key, key => _state.AcknowledgedIn(key.Topic, key.Partition));
        var timeout = Deadlines.Recovery(scenario, _cluster, recorder.Snapshot());
        if (hasWaitedAlready)
        {
            timeout = Deadlines.RestOfRecovery(timeout, recorder.Snapshot(), recorder.Now);
        }

        await Wait.UntilAsync("the cluster to be healthy and to accept writes again", timeout, PollAsync, token);
        await (observers.Further?.FinishAsync(timeout, token) ?? Task.CompletedTask);

        async Task<Look> PollAsync(CancellationToken cancelled)
        {
            var voters = _cluster.Members.Any() ? await observers.Readiness.LookAtMembersAsync(cancelled) : new Look(true, "");
            Look[] conditions =
            [
                voters,
                _inSync.Look(),

                // The checks only see what the pollers have recorded, and those may still wait for an answer.
                Conditions.Observed(_state, _cluster),
                new(!_cluster.HasProbe || _state.HasQuorumWrittenSince(began), "no quorum write succeeded"),
                .. UnacknowledgedSince(acknowledged).Select(partition => new Look(false, $"{partition} acknowledged nothing")),
                .. (observers.Further?.AwayBrokers ?? []).Select(broker => new Look(false, $"{broker} is away")),
            ];
            var unmet = conditions.Where(condition => !condition.Holds).Select(condition => condition.Seen).ToList();
            return new Look(unmet.Count == 0, string.Join("; ", unmet));
        }
    }

    private IEnumerable<string> UnacknowledgedSince(Dictionary<(string Topic, int Partition), long> before) =>
        from key in _state.Partitions.Keys
        where !InternalTopics.Contains(key.Topic) && scenario.Load?.Acknowledges(key.Topic) == true
        where _state.AcknowledgedIn(key.Topic, key.Partition) <= before.GetValueOrDefault(key)
        select $"{key.Topic}/{key.Partition}";
}
