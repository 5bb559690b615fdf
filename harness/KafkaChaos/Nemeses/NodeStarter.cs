using System.Collections.Concurrent;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>Starts nodes, but lets the steps go on while a held disk keeps one from serving.</summary>
/// <remarks>Such a node is supervised in the background, until a step ends its process or releases its disk.</remarks>
internal sealed class NodeStarter(SupervisedStart supervised, NodeStates states, Recorder recorder)
{
    // The nodes that were started on a held disk and not awaited.
    private readonly ConcurrentDictionary<INode, Supervision?> _unready = new();
    private readonly ConcurrentDictionary<INode, TaskCompletionSource> _starts = new();
    private readonly ConcurrentDictionary<INode, NotServingException> _failures = new();

    /// <returns>As <see cref="FaultApplied.Unready"/>: true if a node's start was not awaited; else null.</returns>
    public bool? IsUnready(INode node) =>
        _unready.ContainsKey(node) || supervised.Pending.Contains(node) || supervised.Exited?.Contains(node) == true
            ? true
            : null;

    /// <inheritdoc cref="SupervisedStart.StartAsync"/>
    public async Task<(TimeSpan Started, string Seen)> StartAsync(
        INode node, bool waitsForSlowDisk, CancellationToken cancellationToken)
    {
        // Without a supervisor, a step starts whichever of its nodes have exited.
        if (supervised.Exited is not null && (states[node.Name] & (NodeState.Dead | NodeState.Off)) == 0
            && (await node.StateAsync(cancellationToken)).Running)
        {
            return (recorder.Now, "its process runs, so there is nothing to start");
        }

        await StopSupervisingAsync(node);
        Forget(node);
        var state = states[node.Name];
        if (state.HasFlag(NodeState.DiskStalled) || (state.HasFlag(NodeState.DiskSlow) && !waitsForSlowDisk))
        {
            await StartInBackgroundAsync(node, cancellationToken);
            return await UnreadyAsync(node, cancellationToken);
        }

        try
        {
            return await supervised.StartAsync(node, cancellationToken);
        }
        catch (NotServingException late) when (late.Timeout is not null && state.HasFlag(NodeState.DiskSlow))
        {
            _ = Supervise(node, token => supervised.SeenAsync(node, token), cancellationToken);
            return await UnreadyAsync(node, cancellationToken);
        }
    }

    /// <inheritdoc cref="SupervisedStart.SeenAsync(INode, CancellationToken)"/>
    public async Task<string> SeenAsync(INode node, CancellationToken cancellationToken)
    {
        if (!_unready.ContainsKey(node))
        {
            return await supervised.SeenAsync(node, cancellationToken);
        }

        await StopSupervisingAsync(node);
        _ = Supervise(node, token => supervised.SeenAsync(node, token), cancellationToken);
        return (await UnreadyAsync(node, cancellationToken)).Seen;
    }

    /// <summary>Takes note that a stopped node is started anew.</summary>
    public void Forget(INode node) => _unready.TryRemove(node, out _);

    /// <summary>Takes note that a node's new process runs, and has its faults.</summary>
    public void NoteStart(INode node) => _starts.GetValueOrDefault(node)?.TrySetResult();

    /// <summary>Keeps the supervisor from starting a node that a step is about to take down.</summary>
    public async Task StopSupervisingAsync(INode node)
    {
        if (_unready.TryGetValue(node, out var supervision) && supervision is not null)
        {
            _unready[node] = null;
            using var cancellation = supervision.Cancellation;
            await cancellation.CancelAsync();
            await supervision.Task.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

            // A held disk excuses a timeout, but not a process that gives up.
            if (supervision.Task.Exception?.InnerException is NotServingException { Timeout: null } exited)
            {
                _failures[node] = exited;
            }
        }
    }

    /// <summary>Waits for a node that was started on a held disk, now that the disk works.</summary>
    /// <returns>What was seen of it; null if nothing is to be waited for, or another fault keeps it from serving.</returns>
    /// <exception cref="NotServingException">It doesn't come to serve, or has exited by itself meanwhile.</exception>
    public async Task<string?> AwaitReleasedAsync(INode node, CancellationToken cancellationToken)
    {
        var wasUnready = _unready.TryRemove(node, out _);
        if (_failures.TryRemove(node, out var failure))
        {
            throw failure;
        }

        var isDown = (states[node.Name] & NodeState.Down) != 0;
        return wasUnready && !isDown ? await supervised.SeenAsync(node, cancellationToken) : null;
    }

    private async Task StartInBackgroundAsync(INode node, CancellationToken cancellationToken)
    {
        var started = _starts[node] = new(TaskCreationOptions.RunContinuationsAsynchronously);
        var serving = Supervise(node, token => supervised.StartAsync(node, token), cancellationToken);
        await await Task.WhenAny(started.Task, serving);
    }

    private Task Supervise(INode node, Func<CancellationToken, Task> serve, CancellationToken cancellationToken)
    {
        var cancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var serving = serve(cancellation.Token);
        _unready[node] = new(serving, cancellation);
        return serving;
    }

    private async Task<(TimeSpan Started, string Seen)> UnreadyAsync(INode node, CancellationToken cancellationToken)
    {
        var fault = FaultKind.ThatLeaves(states[node.Name] & FaultKind.WaitingForDisk);
        var started = (await node.StateAsync(cancellationToken)).Started;
        return (recorder.OnClock(started), $"it {fault.Already}, so whether it serves shows when that is released");
    }
}
