using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Observing;
using KafkaChaos.Probing;

namespace KafkaChaos.Runs;

/// <summary>The pollers and samplers that fill a run's history in the background, and what they have seen so far.</summary>
internal sealed class RunObservers : IAsyncDisposable
{
    private readonly ICluster _cluster;

    public RunObservers(RunPlan plan, ICluster cluster, Recorder recorder)
    {
        _cluster = cluster;
        Recorder = recorder;
        Metadata = ClusterMetadata.Of(cluster);
        Readiness = new Readiness(cluster, Metadata);
        Further = plan.CreateObserver?.Invoke(this);
    }

    public ICluster Cluster => _cluster;

    /// <summary>The layout with the nodes that belong to the cluster now.</summary>
    public Topology Topology => _cluster.Topology with { Nodes = [.. _cluster.Nodes.Select(node => node.Node)] };

    public Recorder Recorder { get; }

    public IMetadata Metadata { get; }

    public Readiness Readiness { get; }

    /// <summary>The sum of the history's events so far.</summary>
    public ClusterState State { get; } = new();

    public IFurtherObserver? Further { get; }

    /// <summary>Observes the cluster until the work has ended. An observer that fails ends the work.</summary>
    public async Task ObserveDuringAsync(Func<CancellationToken, Task> work, CancellationToken token)
    {
        Recorder.Recorded += State.Add;
        Recorder.Acknowledged += State.Add;
        try
        {
            await ObserverGroup.RunDuringAsync(Start, work, token);
        }
        finally
        {
            Recorder.Recorded -= State.Add;
            Recorder.Acknowledged -= State.Add;
        }
    }

    public ValueTask DisposeAsync()
    {
        Further?.Dispose();
        return Metadata.DisposeAsync();
    }

    private IEnumerable<Task> Start(CancellationToken stop)
    {
        foreach (var further in Further?.Start(stop) ?? [])
        {
            yield return further;
        }

        yield return new ClusterWatch(_cluster, Metadata, Recorder).RunAsync(stop);
        yield return new LagSampler(Recorder).RunAsync(stop);
        yield return new PressureSampler(Recorder).RunAsync(stop);
        yield return new UsageSampler(_cluster, Recorder).RunAsync(stop);
        if (_cluster.Distances is { } distances)
        {
            yield return new DistanceSampler(distances, Recorder).RunAsync(stop);
        }
    }
}
