using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>Stalls and slows the disks of running nodes, and releases them.</summary>
/// <remarks>
/// A start on a stalled disk doesn't wait for the node. On a slow disk, a shutdown takes as long as the disk needs, and
/// a start waits as usual, but goes on if the node isn't ready in time. With wait: nothing, it doesn't wait there at
/// all.
/// </remarks>
/// <param name="cluster">Where the nodes are.</param>
/// <param name="starter">Waits for nodes that were started on a held disk.</param>
/// <param name="states">What faults have left the nodes in.</param>
/// <param name="recorder">Gets what was seen.</param>
internal sealed class HeldDiskFaults(ICluster cluster, NodeStarter starter, NodeStates states, Recorder recorder)
{
    private const string ProbeFile = $"{NodeConfiguration.Data}/kafkachaos-stall";
    private const string ProbeWrite = $"dd if=/dev/zero of={ProbeFile} bs=4096 count=1 conv=fsync; rm -f {ProbeFile}";

    // A limit lets a few writes pass at once, so only more than those show it. BusyBox's dd lacks dsync.
    private const string ProbeWrites = $"timeout 2 sh -c 'dd if=/dev/zero of={ProbeFile} bs=4096 count=200 oflag=dsync || "
        + $"while dd if=/dev/zero of={ProbeFile} bs=4096 count=1 conv=fsync; do :; done'; rm -f {ProbeFile}";

    // A node under load has written by then.
    private static readonly TimeSpan IdleAfter = TimeSpan.FromMilliseconds(500);

    private static readonly TimeSpan StalledWait = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan SlowWait = TimeSpan.FromMilliseconds(20);

    // A broker that nobody writes to still saves its high watermarks every 5 s.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    // Docker sends SIGKILL a moment after the grace period.
    private static readonly TimeSpan KillDelay = TimeSpan.FromMilliseconds(300);

    private IDiskHolds Disks => cluster.DiskHolds ?? throw new FaultException("no disk can be stalled or slowed here");

    /// <exception cref="FaultException">A node was not seen to wait for its disk.</exception>
    public Task HoldAsync(Fault fault, Injection due, CancellationToken token) =>
        Task.WhenAll(due.Nodes.Select(node => HoldAsync(due.Step, fault, node, HoldOf(fault, due.Options, node), token)));

    /// <summary>A limit belongs to the cgroup of one process, and a kill had to end the hold.</summary>
    public Task HoldAgainAsync(OpenFault open, CancellationToken token) => Disks.HoldAsync(open.Step, open.Node, HoldOf(open), token);

    public async Task<FaultReading?> CheckAsync(OpenFault open, CancellationToken token) =>
        cluster.Disks is IDiskProbe probe ? await probe.CheckHeldAsync(open.Node, HoldOf(open), token) : null;

    /// <summary>Waits only for nodes that were started meanwhile, because other faults may keep any from serving.</summary>
    public async Task ReleaseAsync(Injection due, CancellationToken token)
    {
        var sent = recorder.Now;
        var released = new Dictionary<INode, TimeSpan>();
        foreach (var node in due.Nodes.Where(IsHeld))
        {
            await starter.StopSupervisingAsync(node);
            released[node] = await Disks.ReleaseAsync(due.Step, node, token);
            states.Take(Fault.ReleaseDisk, node.Name);
        }

        await Task.WhenAll(due.Nodes.Select(async node =>
        {
            var disk = released.ContainsKey(node) ? "its disk takes writes again" : "its disk was not held";
            var proof = await starter.AwaitReleasedAsync(node, token) is { } seen ? $"{disk}; {seen}" : disk;
            var effect = released.GetValueOrDefault(node, sent);
            recorder.Record(new FaultApplied(due.Step, Fault.ReleaseDisk, node.Name, sent, recorder.Now, effect, proof)
            {
                At = recorder.Now,
            });
        }));
    }

    public bool IsStalled(INode node) => states[node.Name].HasFlag(NodeState.DiskStalled);

    /// <summary>Stops a process. Its disk stays held until it has exited, or has got SIGKILL, which takes effect only then.</summary>
    public async Task StopAsync(int step, INode node, TimeSpan gracePeriod, CancellationToken token)
    {
        var stopping = node.StopAsync(gracePeriod, token);
        if (IsHeld(node))
        {
            await stopping.WaitAsync(gracePeriod + KillDelay, token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await Disks.ReleaseAsync(step, node, token);
        }

        await stopping;
    }

    private static DiskHold HoldOf(OpenFault open) => HoldOf(open.Kind.Fault, open.Options, open.Node);

    // A broker rarely syncs, so it would hardly notice a disk that only keeps syncs waiting.
    private static DiskHold HoldOf(Fault fault, FaultOptions? options, INode node) => fault == Fault.StallDisk
        ? new((options as FaultOptions.DiskStall)?.BlocksEveryWrite ?? node.Node.IsBroker, WritesPerSecond: null)
        : new(Freezes: false, (options as FaultOptions.DiskSlowness ?? FaultOptions.DiskSlowness.Usual).WritesPerSecond);

    private static string Describe(DiskHold hold) => hold switch
    {
        { Freezes: true } => "is frozen",
        { WritesPerSecond: { } writes } => $"takes {writes} writes a second",
        _ => "completes no sync",
    };

    private bool IsHeld(INode node) => (states[node.Name] & FaultKind.WaitingForDisk) != 0;

    private async Task HoldAsync(int step, Fault fault, INode node, DiskHold hold, CancellationToken token)
    {
        var sent = recorder.Now;
        var (done, device) = await Disks.HoldAsync(step, node, hold, token);
        var (thread, waited, function) = await WaitingAsync(node, isStalled: hold.WritesPerSecond is null, token);
        recorder.Record(new DiskHeld(step, node.Name, device, thread, waited) { At = recorder.Now, Function = function });

        var proof = $"{device} {Describe(hold)}; the thread {thread} waits for it{(function is null ? "" : $" in {function}")}";
        recorder.Record(new FaultApplied(step, fault, node.Name, sent, recorder.Now, done, proof) { At = recorder.Now });
    }

    private async Task<(string Thread, TimeSpan Waited, string? Function)> WaitingAsync(INode node, bool isStalled, CancellationToken token)
    {
        (string, TimeSpan, string?)? found = null;
        var began = recorder.Now;
        Task? probe = null;
        try
        {
            await Wait.UntilAsync($"a thread of {node.Name} to wait for its disk", Timeout, async cancelled =>
            {
                found = await Disks.FindWaitingAsync(node, isStalled ? StalledWait : SlowWait, cancelled);
                var mayBeIdle = isStalled || states[node.Name].HasFlag(NodeState.Cut);
                if (found is null && mayBeIdle && recorder.Now - began > IdleAfter)
                {
                    probe ??= ProbeAsync(node, isStalled ? ProbeWrite : ProbeWrites, token);
                }

                return new Look(found is not null, "none did, so the node may write too little");
            }, token);
        }
        catch (WaitException late)
        {
            throw new FaultException($"the disk of {node.Name} was not seen to hold it up: {late.Message}", late)
            {
                Remedy = $"aim the step at a node that the load writes to, and check the machine with {ToolName.Here} doctor",
            };
        }

        return found!.Value;
    }

    // A node may have nothing to write, as when it is cut off or its peers are stalled. A write from its container then
    // shows the fault. That write ends with the release or with the container, and only its waiting counts.
    private static async Task ProbeAsync(INode node, string command, CancellationToken token) =>
        await node.ExecuteAsync(["sh", "-c", command], Stream.Null, token)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
}
