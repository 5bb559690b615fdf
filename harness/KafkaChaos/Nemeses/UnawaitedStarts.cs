using System.Collections.Concurrent;
using KafkaChaos.Clusters;

namespace KafkaChaos.Nemeses;

/// <summary>Supervises in the background the nodes that an undo with <c>wait: nothing</c> has brought back.</summary>
internal sealed class UnawaitedStarts(PendingStarts pending)
{
    private readonly ConcurrentDictionary<INode, Supervision> _supervised = new();
    private readonly ConcurrentQueue<(int Step, NotServingException Failure)> _failures = new();

    /// <summary>The index of such an undo while it is taken; else null.</summary>
    public int? Step { get; set; }

    public bool IsSupervising(INode node) => _supervised.GetValueOrDefault(node) is { Task.IsCompleted: false };

    /// <returns>What to say of the node.</returns>
    public string Supervise(int step, INode node, Func<CancellationToken, Task> serve, CancellationToken token)
    {
        pending.NoteUnawaited(node);
        var cancellation = CancellationTokenSource.CreateLinkedTokenSource(token);
        _supervised[node] = new(ServeAsync(), cancellation);
        return "its process runs, and the step doesn't wait for it";

        async Task ServeAsync()
        {
            try
            {
                await serve(cancellation.Token);
            }
            // A later fault is in its way, and the undo of that fault will wait for it.
            catch (NotServingException blocked) when (blocked is { Timeout: not null, WasBlocked: true })
            {
            }
            catch (NotServingException failure)
            {
                _failures.Enqueue((step, failure));
            }
        }
    }

    /// <summary>Ends the supervision of a node that a step takes down, or waits for.</summary>
    /// <returns>Whether the node was still on its way.</returns>
    public async Task<bool> StopAsync(INode node)
    {
        if (!_supervised.TryRemove(node, out var supervision))
        {
            return false;
        }

        using var cancellation = supervision.Cancellation;
        await cancellation.CancelAsync();
        await supervision.Task.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return !supervision.Task.IsCompletedSuccessfully;
    }

    /// <summary>Waits until each node serves, or is given up.</summary>
    public async Task CompleteAsync(CancellationToken token)
    {
        try
        {
            await Task.WhenAll(_supervised.Values.Select(supervision => supervision.Task)).WaitAsync(token);
        }
        finally
        {
            await StopAllAsync();
        }
    }

    public Task StopAllAsync() => Task.WhenAll(_supervised.Keys.Select(StopAsync));

    /// <summary>The nodes that were given up since the last call, each with the step that brought it back.</summary>
    public IEnumerable<(int Step, NotServingException Failure)> TakeFailures()
    {
        while (_failures.TryDequeue(out var failed))
        {
            yield return failed;
        }
    }
}
