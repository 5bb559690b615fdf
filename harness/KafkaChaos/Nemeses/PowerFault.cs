using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>Takes the power from machines: silence on the network, and what was not on their disks is gone; and gives it back.</summary>
/// <param name="cluster">Where the nodes are.</param>
/// <param name="starter">Knows which nodes are still starting.</param>
/// <param name="damage">Starts the nodes again, whose files a step may have damaged meanwhile.</param>
/// <param name="recorder">Gets what was seen.</param>
internal sealed class PowerFault(ICluster cluster, NodeStarter starter, DamageFaults damage, Recorder recorder)
{
    private IPower Power => cluster.Power ?? throw new FaultException("no power can be taken here");

    /// <exception cref="EnvironmentException">The platform could not do it.</exception>
    public async Task ApplyAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token)
    {
        var sent = recorder.Now;
        var effects = await Power.CutAsync(step, nodes, token);
        await Task.WhenAll(nodes.Select(async node =>
        {
            var effect = effects[node];
            var state = await KillFault.GoneAsync(node, token);
            var proof = effect.Seen ?? (effect.Ended.Count == 0
                ? "silent; its process had ended before, and its disk was written then"
                : $"frozen, disk shut, silent, then process {string.Join(", ", effect.Ended)} gone, exit code {state.ExitCode}");
            recorder.Record(new FaultApplied(step, Fault.PowerOff, node.Name, sent, recorder.Now, effect.Done, proof)
            {
                At = recorder.Now,
                Freezing = effect.Began,
                Died = effect.Died,
                Silenced = effect.Silenced,
                DiskShut = effect.DiskShut,
            });
        }));
    }

    /// <exception cref="EnvironmentException">The platform could not do it, or a node does not come to serve again.</exception>
    public async Task UndoAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token)
    {
        var sent = recorder.Now;
        var left = await Power.RestoreAsync(step, nodes, token);
        await Task.WhenAll(nodes.Select(async node =>
        {
            var (started, seen) = await damage.StartAsync(step, node, waitsForSlowDisk: true, token);
            recorder.Record(new FaultApplied(step, Fault.PowerOn, node.Name, sent, recorder.Now, started, $"{(left[node] is { } packets ? $"{packets}" : "an unknown number of")} packets left it while it was off; {seen}")
            {
                At = recorder.Now,
                Packets = left[node],
                Unready = starter.IsUnready(node),
            });
        }));
    }
}
