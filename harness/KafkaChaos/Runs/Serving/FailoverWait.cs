using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Runs;

/// <summary>Lets faults last until they can be judged. One that is undone during its failover proves nothing.</summary>
/// <remarks>
/// If nothing can fail over, the wait takes about 3 s. If a fault only slows a node, it lasts until the cluster's
/// timeouts have passed.
/// </remarks>
internal sealed class FailoverWait
{
    private readonly Scenario _scenario;
    private readonly RunObservers _observers;
    private readonly WriteWatch _writes;
    private readonly TimeSpan _limit;

    public FailoverWait(Scenario scenario, RunObservers observers)
    {
        var topology = scenario.Topology;
        (_scenario, _observers, _writes) = (scenario, observers, new(scenario.Load, topology));
        observers.Recorder.Recorded += _writes.Add;
        observers.Recorder.Acknowledged += _writes.Add;
        var settings = ClusterSettings.Of(topology);
        var ofQuorum = Bounds.Election(topology, settings, silent: true);
        var ofClients = (scenario.Load?.Producers ?? [])
            .Select(producer => Bounds.Failover(topology, settings) + ClientTimeouts.Of(producer, topology).OwnWait);
        _limit = ofClients.Append(ofQuorum).Max() + LongWaits.Stalled;
    }

    /// <summary>Whether the quorum and all partitions, with the twins, took a write since the last fault or undo.</summary>
    public Look LookAtWrites() => _writes.Look();

    /// <summary>Returns when every client has carried on or stopped, and every leader that can be replaced is.</summary>
    public async Task WaitAsync(CancellationToken token)
    {
        var recorder = _observers.Recorder;
        var electionsEnd = OpenOutcomes.Since(SoFar()) + _limit;

        // A stall may begin only when a session ends, and then gets the time of a failover, too.
        if (electionsEnd + _limit - recorder.Now is not { Ticks: > 0 } left)
        {
            return;
        }

        using var polls = new PeriodicTimer(OpenOutcomes.PollInterval);
        try
        {
            await Wait.UntilAsync("the failover, or for its time to end", left, PollAsync, token);
        }
        catch (WaitException)
        {
            // That the cluster doesn't get over them is a result, too.
        }

        async Task<Look> PollAsync(CancellationToken timeout)
        {
            await polls.WaitForNextTickAsync(timeout);
            var undecided = OpenOutcomes.Of(SoFar(), awaitsElections: recorder.Now < electionsEnd).FirstOrDefault();
            return new(undecided is null, undecided ?? "");
        }
    }

    private Trial SoFar() => new(_scenario, _observers.Recorder.Snapshot(), _scenario.Expect);
}
