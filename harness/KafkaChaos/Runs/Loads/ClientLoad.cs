using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Probing;
using KafkaChaos.Workloads;

namespace KafkaChaos.Runs;

/// <summary>The producers and consumers of a scenario. Without any, the quorum probe's writes count as the load.</summary>
internal sealed class ClientLoad(Scenario scenario, ICluster cluster, ClusterState state, Recorder recorder, string logs)
    : IWorkload, IDisposable
{
    private const string Acknowledgements = "every producer to have an acknowledgement of each of its partitions";

    private ClientStage? _stage;
    private bool _hasBegun;

    /// <summary>Null without a load, and outside of it.</summary>
    public Clients? Clients { get; private set; }

    public Task PrepareAsync(CancellationToken cancellationToken)
    {
        // A client may start anew when all the first brokers have left, so it knows the spare ones, too.
        var access = cluster.Membership is null
            ? cluster.Access.OfLoad
            : cluster.Access.OfLoad with { Bootstrap = string.Join(',', cluster.AllBrokers.Select(broker => broker.Endpoint)) };
        _stage = cluster.Clients is { } containers ? new ClientStage(containers, access, scenario, recorder, logs) : null;
        Clients = scenario.Load is { } load ? new Clients(access, scenario.Topology, load, recorder, _stage) : null;
        return Task.CompletedTask;
    }

    public async Task WarmUpAsync(CancellationToken cancellationToken)
    {
        const string Condition = $"{Acknowledgements}, and every consumer a record";
        await WaitForWritesAsync(Condition, withConsumers: true, cancellationToken);
        if (scenario is { Load: not null, Topology.Exists: false })
        {
            await SettleAsync(cancellationToken);
        }
    }

    public async Task RunAsync(CancellationToken stop, CancellationToken abort)
    {
        if (Clients is not { } clients)
        {
            return;
        }

        try
        {
            await clients.ProduceAsync(stop);
        }
        finally
        {
            // Only the flush gives open sends their outcome. Producers that have ended early wait for it, too.
            await Task.Delay(Timeout.Infinite, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await clients.FlushAsync(abort);
        }

        WaitReporter.Current = new(recorder);
        await recorder.RecordIfTimedOutAsync(clients.DrainAsync(ClientCatchUp.DrainTimeout(scenario, recorder), abort));
        Dispose();
    }

    public void Begin(TimeSpan at)
    {
        _hasBegun = true;
        Clients?.Begin(at);
    }

    /// <summary>Ends when every partition has taken a record from now on.</summary>
    public Task TriedAsync(CancellationToken cancellationToken) =>
        WaitForWritesAsync($"{Acknowledgements} since the load began", withConsumers: false, cancellationToken);

    public bool CanWrite(ProducerLoad producer) => producer.Program is null || Clients?.IsRunning(producer.Name) == true;

    public Task CatchUpAsync(CancellationToken cancellationToken) => Clients is null
        ? Task.CompletedTask
        : ClientCatchUp.WaitForProducersAsync(scenario, Clients, recorder, cancellationToken);

    public void BreakOff(bool isCancelled) =>
        _stage?.WasCutShort = isCancelled || _hasBegun || Clients?.Failure is not null;

    public async Task FinalReadAsync(CancellationToken cancellationToken)
    {
        if (scenario.Load is { } load)
        {
            var used = scenario.Topology with { Topics = [.. scenario.Topology.Topics.Where(topic => load.Uses(topic.Name) || topic.PrefillBytes > 0)] };
            await new FinalRead(cluster.Access, used, recorder).RunAsync(Deadlines.FinalRead(load), cancellationToken);
        }
    }

    public void Dispose()
    {
        Clients?.Dispose();
        Clients = null;
    }

    private async Task SettleAsync(CancellationToken cancellationToken)
    {
        var brokers = cluster.Brokers.ToDictionary(broker => broker.Node.Id);
        var settling = new Settling(
            scenario, state, (id, token) => BrokerLogs.AskAsync(brokers[id], cluster.Access.Security, token));
        recorder.Acknowledged += settling.Add;
        try
        {
            await Wait.UntilAsync("the cluster to settle", Settling.Timeout, settling.PollAsync, cancellationToken);
        }
        catch (WaitException)
        {
            // A slow cluster can still be tested, and the checks tell if the machine was too busy for that.
        }
        finally
        {
            recorder.Acknowledged -= settling.Add;
        }
    }

    private async Task WaitForWritesAsync(string condition, bool withConsumers, CancellationToken cancellationToken)
    {
        if (scenario.Load is not { } load || Clients is not { } clients)
        {
            var since = recorder.Now;
            await Wait.UntilAsync(
                "a quorum write to succeed",
                Deadlines.Ensemble(cluster),
                _ => Task.FromResult(new Look(state.HasQuorumWrittenSince(since), "none did")),
                cancellationToken);
            return;
        }

        var warm = new WarmUp(load, scenario.Topology);
        recorder.Recorded += warm.Add;
        recorder.Acknowledged += warm.Add;
        var began = recorder.Now;
        await Wait.UntilAsync(condition, Deadlines.WarmUp(load, scenario.Topology), PollAsync, cancellationToken);
        recorder.Recorded -= warm.Add;
        recorder.Acknowledged -= warm.Add;
        if (clients.Failure is { } failure)
        {
            throw new WaitException(condition, recorder.Now - began, failure);
        }

        Task<Look> PollAsync(CancellationToken cancelled)
        {
            var (cold, reading) = (warm.Cold, withConsumers ? clients.Consume() : new Look(true, ""));
            var isOver = (cold.Count == 0 && reading.Holds) || clients.Failure is not null;
            return Task.FromResult(new Look(isOver, cold.Count == 0 ? reading.Seen : $"none of {string.Join(", ", cold)}"));
        }
    }
}
