using System.Collections.Concurrent;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>Fills and empties the nodes' disks, and makes them new.</summary>
/// <param name="cluster">Where the nodes are.</param>
/// <param name="starter">Starts nodes whose process a full disk ended.</param>
/// <param name="states">What faults have left the nodes in.</param>
/// <param name="recorder">Gets what was seen.</param>
internal sealed class DiskFaults(ICluster cluster, SupervisedStart starter, NodeStates states, Recorder recorder)
{
    private const string FullError = "No space left on device";
    private const int LogLines = 400;

    // When each was seen to have no room.
    private readonly ConcurrentDictionary<INode, TimeSpan> _full = new();

    // A member or broker under load writes within seconds; one that nobody writes to shows nothing, and the step is in doubt.
    private static TimeSpan BiteDeadline { get; } = TimeSpan.FromSeconds(60);

    // A broker that could not write ends by itself; seen: after 0.2 s. A member of ZooKeeper may go on.
    private static TimeSpan EndsWithin { get; } = TimeSpan.FromSeconds(5);

    private IDisks Disks => cluster.Disks ?? throw new FaultException("no disk can be filled or wiped here");

    /// <exception cref="EnvironmentException">The platform could not do it.</exception>
    /// <exception cref="FaultException">No error of a full disk was seen.</exception>
    public Task FillAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token) => Task.WhenAll(nodes.Select(async node =>
    {
        var (sent, since) = (recorder.Now, DateTimeOffset.UtcNow);
        var room = await Disks.FillAsync(step, node, token);

        // A node that is cut off may have nothing to write before it is healed.
        var isIdle = states[node.Name].HasFlag(NodeState.Cut) && !node.Node.IsBroker;
        await (isIdle ? Task.CompletedTask : FullAsync(node, since, token));
        var seen = isIdle ? "it is isolated, so it may not write before the heal" : $"its log says: {FullError}";
        _full[node] = recorder.Now;
        var proof = $"{room.Taken} bytes taken, all there were; {seen}";
        recorder.Record(new FaultApplied(step, Fault.FillDisk, node.Name, sent, recorder.Now, room.Done, proof)
        {
            At = recorder.Now,
            RoomBefore = room.Before,
            RoomAfter = room.After,
        });
    }));

    /// <summary>Records a kill or stop as done on nodes whose process their full disk has ended already.</summary>
    /// <returns>The other nodes.</returns>
    public async Task<IReadOnlyList<INode>> SkipExitedAsync(Fault fault, Injection due, CancellationToken token)
    {
        var (sent, running) = (recorder.Now, due.Nodes.ToList());
        foreach (var node in due.Nodes.Where(node => states[node.Name].HasFlag(NodeState.Full)))
        {
            if (await node.StateAsync(token) is { Running: false } state)
            {
                var proof = $"its process had exited on its full disk, {state.End}";
                recorder.Record(new FaultApplied(due.Step, fault, node.Name, sent, recorder.Now, sent, proof) { At = recorder.Now });
                running.Remove(node);
            }
        }

        return running;
    }

    /// <summary>Takes the room that a node has freed when it stopped.</summary>
    public Task RefillAsync(OpenFault open, CancellationToken token) => Disks.FillAsync(open.Step, open.Node, token);

    public async Task<FaultReading?> CheckFullAsync(OpenFault open, CancellationToken token) =>
        cluster.Disks is IDiskProbe probe ? await probe.CheckFullAsync(open.Node, token) : null;

    /// <exception cref="EnvironmentException">The platform could not do it, or a node does not come to serve again.</exception>
    public Task EmptyAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token) => Task.WhenAll(nodes.Select(async node =>
    {
        var sent = recorder.Now;
        var room = await Disks.EmptyAsync(step, node, token);

        // This step also undoes a kill or stop, which takes no supervisor.
        var mayStart = starter.Exited is null || states[node.Name].HasFlag(NodeState.Dead);
        states.Take(Fault.Empty, node.Name);
        var doomed = _full.TryRemove(node, out var full) ? full + EndsWithin - recorder.Now : TimeSpan.Zero;
        var seen = await RunsOnAsync(node, doomed, token) || !mayStart
            ? await starter.SeenAsync(node, token)
            : (await starter.StartAsync(node, token)).Seen;
        recorder.Record(new FaultApplied(step, Fault.Empty, node.Name, sent, recorder.Now, room.Done, $"{room.After} bytes are free again; {seen}")
        {
            At = recorder.Now,
            RoomBefore = room.Before,
            RoomAfter = room.After,
        });
    }));

    /// <summary>Of nodes that are stopped.</summary>
    /// <returns>By node, the UUIDs of the file systems that was there and that is.</returns>
    /// <exception cref="EnvironmentException">The platform could not do it.</exception>
    public async Task<IReadOnlyDictionary<INode, (string? Before, string? After)>> WipeAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token)
    {
        var wiped = new Dictionary<INode, (string? Before, string? After)>();
        foreach (var node in nodes)
        {
            if (states[node.Name].HasFlag(NodeState.Off))
            {
                await cluster.Power!.AwaitDisksAsync(step, [node], token);
            }

            wiped[node] = await Disks.WipeAsync(step, node, token);
        }

        return wiped;
    }

    // What an earlier full disk had it say does not count.
    internal static bool SaysFull(IEnumerable<StampedLine> log, DateTimeOffset since) =>
        log.Any(line => line.At >= since && line.Text.Contains(FullError, StringComparison.Ordinal));

    /// <summary>Whether a node runs, and goes on to: one that is about to end would seem to serve.</summary>
    /// <param name="node">Which.</param>
    /// <param name="doomed">For how long it may still end.</param>
    /// <param name="token">Ends the wait.</param>
    internal static async Task<bool> RunsOnAsync(INode node, TimeSpan doomed, CancellationToken token)
    {
        if (doomed > TimeSpan.Zero)
        {
            using var patience = CancellationTokenSource.CreateLinkedTokenSource(token);
            patience.CancelAfter(doomed);
            try
            {
                await node.ExitAsync(patience.Token);
            }
            catch (OperationCanceledException) when (!token.IsCancellationRequested)
            {
            }
        }

        return (await node.StateAsync(token)).Running;
    }

    private static async Task FullAsync(INode node, DateTimeOffset since, CancellationToken token)
    {
        try
        {
            await Wait.UntilAsync($"the log of {node.Name} to say that its disk is full", BiteDeadline, async cancelled =>
            {
                var lines = await node.LastLinesAsync(LogLines, cancelled);
                return new Look(SaysFull(lines, since), $"its last line: {(lines.Count > 0 ? lines[^1].Text : "none")}");
            }, token);
        }
        catch (WaitException late)
        {
            throw new FaultException($"the full disk of {node.Name} was not seen to take effect: {late.Message}", late);
        }
    }
}
