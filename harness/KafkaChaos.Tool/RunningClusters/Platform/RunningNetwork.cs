using System.Collections.Concurrent;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>The network of a cluster that somebody else runs: of its nodes, those that may be broken can be cut off from everybody.</summary>
/// <param name="network">Does it.</param>
/// <param name="processes">Of the nodes that may be broken.</param>
/// <param name="recorder">Has the run's clock.</param>
internal sealed class RunningNetwork(INodeNetwork network, IReadOnlyList<RunningProcess> processes, Recorder recorder) : INetworkRules
{
    private static readonly TimeSpan HealedWithin = TimeSpan.FromMinutes(1);

    // By node that is cut off, how many packets were last seen to be dropped.
    private readonly ConcurrentDictionary<string, long> _cut = new();

    public async Task<TimeSpan> LayAsync(NetworkRuleSet rules, IReadOnlyList<INode> nodes, IReadOnlyList<INode>? toward, CancellationToken token)
    {
        var own = nodes.Select(Of).ToList();
        await Task.WhenAll(own.Select(async process =>
        {
            await process.IsolateAsync(network, [.. own.Where(other => other != process).Select(other => other.Node)], token);
            _cut[process.Node.Name] = 0;
        }));
        return recorder.Now;
    }

    public async Task<(IReadOnlyDictionary<INode, PacketCounts> Met, IReadOnlyList<string> Commands)> CountAsync(NetworkRuleSet rules, IReadOnlyList<INode> nodes, CancellationToken token)
    {
        var counts = await Task.WhenAll(nodes.Select(async node => (node, Dropped: _cut[node.Name] = await CountAsync(node, token))));
        return (counts.ToDictionary(one => one.node, one => Dropped(one.Dropped)), []);
    }

    /// <exception cref="EnvironmentException">It could not be healed, or somebody else had done so before.</exception>
    public async Task<PacketCounts> LiftAsync(int step, INode node, CancellationToken token)
    {
        var (rules, dropped) = await network.LookAsync(Of(node).Node, token);
        await Of(node).CureAsync(Fault.Heal, HealedWithin, token);
        return !_cut.TryRemove(node.Name, out var before) || rules.Count > 0 ? Dropped(dropped ?? before) : throw new EnvironmentException(
            $"{node.Name} was connected again before it was healed.", node.Name, "nothing keeps packets from it any more", "a node that nobody else touches", "look whether somebody restarted it, such as a supervisor or a health check, and run this again");
    }

    public async Task<(TimeSpan At, IReadOnlyDictionary<INode, IReadOnlyList<string>> Remains)> FindRemainsAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token)
    {
        var looks = await Task.WhenAll(nodes.Select(async node => (node, (await network.LookAsync(Of(node).Node, token)).Rules)));
        return (recorder.Now, looks.ToDictionary(one => one.node, one => one.Rules));
    }

    private async Task<long> CountAsync(INode node, CancellationToken token)
    {
        var (rules, dropped) = await network.LookAsync(Of(node).Node, token);

        // Where nobody counts, KafkaChaos sends a packet, and nobody answers it.
        return dropped ?? (rules.Count > 0 && await Port.IsSilentAsync(node.Endpoint, token) ? 1 : 0);
    }

    private static PacketCounts Dropped(long packets) => new(packets, 0, 0, 0);

    private RunningProcess Of(INode node) => processes.First(process => process.Node.Name == node.Name);
}
