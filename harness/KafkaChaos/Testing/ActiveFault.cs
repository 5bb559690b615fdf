using System.Diagnostics;
using KafkaChaos.Clusters;
using KafkaChaos.Runs;

namespace KafkaChaos;

/// <summary>A fault that a test has injected. Disposing it undoes it, and so does a reset.</summary>
public sealed class ActiveFault : IAsyncDisposable
{
    private readonly TestCluster _cluster;
    private readonly string _description;
    private readonly Func<bool, WorkerOrder> _undo;
    private readonly Stopwatch _age = Stopwatch.StartNew();

    /// <param name="cluster">Has the fault.</param>
    /// <param name="description">For people.</param>
    /// <param name="nodes">Those that it hit.</param>
    /// <param name="undo">Makes the order that ends it. It is told whether that must be at once.</param>
    internal ActiveFault(TestCluster cluster, string description, IReadOnlyList<string> nodes, Func<bool, WorkerOrder> undo) =>
        (_cluster, _description, Nodes, _undo) = (cluster, description, nodes, undo);

    /// <summary>The names of the nodes that it hit.</summary>
    public IReadOnlyList<string> Nodes { get; }

    /// <summary>Lets the fault last until it can be judged, undoes it, and waits until its nodes are ready.</summary>
    /// <remarks>
    /// It can be judged when all writes succeed again, or when an ordinary failover would have ended. Nothing happens
    /// if it is undone already.
    /// </remarks>
    /// <param name="token">Ends the wait.</param>
    /// <exception cref="ScenarioException">Another fault must be undone first. Nothing was done.</exception>
    /// <exception cref="EnvironmentException">A node didn't get ready, so the run can't pass.</exception>
    public Task UndoAsync(CancellationToken token = default) => _cluster.UndoAsync(_undo(false), token);

    /// <summary>Holds the fault or cut for a time, and then calls <see cref="UndoAsync"/>.</summary>
    /// <param name="length">The least time that it lasts, from when it took effect.</param>
    /// <param name="token">Ends the wait.</param>
    /// <inheritdoc cref="UndoAsync" path="/exception"/>
    public async Task UndoAfterAsync(TimeSpan length, CancellationToken token = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(length, TimeSpan.Zero);
        if (length - _age.Elapsed is { Ticks: > 0 } rest)
        {
            await Task.Delay(rest, token);
        }

        await UndoAsync(token);
    }

    /// <summary>Undoes the fault at once, for an outage that must be shorter than a timeout.</summary>
    /// <remarks>If that cuts the failover short, the results are inconclusive.</remarks>
    /// <inheritdoc cref="UndoAsync"/>
    public Task UndoNowAsync(CancellationToken token = default) => _cluster.UndoAsync(_undo(true), token);

    /// <summary>Calls <see cref="UndoAsync"/>, unless the cluster is gone.</summary>
    public async ValueTask DisposeAsync()
    {
        try
        {
            await (_cluster.HasEnded ? Task.CompletedTask : UndoAsync());
        }
        catch (ScenarioException)
        {
            // Handles are disposed in reverse order, but a broker needs its voters first. The reset undoes it then.
        }
    }

    /// <summary>Such as <c>kill of zookeeper-a-1</c>.</summary>
    public override string ToString() => _description;
}
