using System.Collections.Concurrent;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>Stalls and slows the disks of running nodes, and releases them.</summary>
/// <param name="cluster">Where the nodes are.</param>
/// <param name="recorder">Gets what was seen.</param>
internal sealed class HeldDiskFaults(ICluster cluster, Recorder recorder)
{
    private const string ProbeFile = $"{NodeConfiguration.Data}/kafkachaos-stall";
    private const string ProbeWrite = $"dd if=/dev/zero of={ProbeFile} bs=4096 count=1 conv=fsync; rm -f {ProbeFile}";

    // A node under load has written by then.
    private static readonly TimeSpan IdleAfter = TimeSpan.FromMilliseconds(500);

    private static readonly TimeSpan StalledWait = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan SlowWait = TimeSpan.FromMilliseconds(20);

    // A broker that nobody writes to still saves its high watermarks every 5 s.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    private readonly ConcurrentDictionary<INode, bool> _held = new();

    private IDiskHolds Disks => cluster.DiskHolds ?? throw new FaultException("no disk can be stalled or slowed here");

    /// <exception cref="FaultException">A node was not seen to wait for its disk.</exception>
    public Task StallAsync(Injection due, CancellationToken token) => Task.WhenAll(due.Nodes.Select(node =>
    {
        // A broker rarely syncs, so it would hardly notice a disk that only keeps syncs waiting.
        var freezes = (due.Options as FaultOptions.DiskStall)?.BlocksEveryWrite ?? node.Node.IsBroker;
        return HoldAsync(due.Step, Fault.StallDisk, node, freezes, writesPerSecond: null, token);
    }));

    /// <exception cref="FaultException">A node was not seen to wait for its disk.</exception>
    public Task SlowAsync(Injection due, CancellationToken token)
    {
        var writes = (due.Options as FaultOptions.DiskSlowness ?? FaultOptions.DiskSlowness.Usual).WritesPerSecond;
        return Task.WhenAll(due.Nodes.Select(node => HoldAsync(due.Step, Fault.SlowDisk, node, freezes: false, writes, token)));
    }

    /// <summary>Waits for no node to serve, because other faults may still keep it from that.</summary>
    public async Task ReleaseAsync(Injection due, CancellationToken token)
    {
        foreach (var node in due.Nodes)
        {
            var sent = recorder.Now;
            var released = await TryReleaseAsync(due.Step, node, token);
            var proof = released is null ? "an earlier step had released its disk" : "its disk takes writes again";
            recorder.Record(new FaultApplied(due.Step, Fault.ReleaseDisk, node.Name, sent, recorder.Now, released ?? sent, proof)
            {
                At = recorder.Now,
            });
        }
    }

    /// <summary>Releases disks as a part of another fault.</summary>
    public Task ReleaseFirstAsync(Injection due, CancellationToken token) =>
        Task.WhenAll(due.Nodes.Select(node => TryReleaseAsync(due.Step, node, token)));

    private async Task<TimeSpan?> TryReleaseAsync(int step, INode node, CancellationToken token) =>
        _held.TryRemove(node, out _) ? await Disks.ReleaseAsync(step, node, token) : null;

    private async Task HoldAsync(int step, Fault fault, INode node, bool freezes, int? writesPerSecond, CancellationToken token)
    {
        var sent = recorder.Now;
        _held[node] = true;
        var (done, device) = await Disks.HoldAsync(step, node, freezes, writesPerSecond, token);
        var (thread, waited, function) = await WaitingAsync(node, isStalled: writesPerSecond is null, token);
        recorder.Record(new DiskHeld(step, node.Name, device, thread, waited) { At = recorder.Now, Function = function });

        var how = freezes ? "is frozen" : writesPerSecond is { } writes ? $"takes {writes} writes a second" : "completes no sync";
        var proof = $"{device} {how}; the thread {thread} waits for it{(function is null ? "" : $" in {function}")}";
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
                if (found is null && isStalled && recorder.Now - began > IdleAfter)
                {
                    probe ??= ProbeAsync(node, token);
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

    // A node may have nothing to write, as when its peers are stalled, too. A write from its container then shows the
    // stall. That write ends with the release or with the container, and only its waiting counts.
    private static async Task ProbeAsync(INode node, CancellationToken token) =>
        await node.ExecuteAsync(["sh", "-c", ProbeWrite], Stream.Null, token)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
}
