using KafkaChaos.Agents;
using KafkaChaos.Histories;

namespace KafkaChaos.Clusters;

/// <summary>By the agents: freezes the nodes' processes, shuts their disks without a flush, drops every packet, and kills what is frozen.</summary>
/// <param name="cluster">Whose nodes.</param>
/// <param name="agents">Do it.</param>
/// <param name="recorder">Has the run's clock.</param>
internal sealed class AgentPower(Cluster cluster, RunAgents agents, Recorder recorder) : IPower
{
    // The engine unmounts the disk of a container that has ended.
    private static readonly TimeSpan Unmounted = TimeSpan.FromSeconds(20);

    // By node that is off, what its interface had sent when it fell silent; null where it has no counters.
    private readonly Dictionary<INode, FramesSent?> _silent = [];

    public async Task<IReadOnlyDictionary<INode, Effect>> CutAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token)
    {
        var answers = await agents.DoAsync(
            step, AgentProcesses.Own(nodes), own => new AgentRequest.PowerOff(cluster.GroupsOver(own), [.. own.Select(node => new PoweredNode(node.Group, node.SandboxGroup, node.Name))]), token);
        foreach (var (node, answer) in answers)
        {
            _silent[node] = answer.Sent.GetValueOrDefault(node.SandboxGroup);
        }

        return answers.ToDictionary(one => (INode)one.Key, one => AgentProcesses.EffectOn(one.Key, one.Value, recorder) with
        {
            Silenced = recorder.OnClock(one.Value.Silenced ?? one.Value.Done),
            DiskShut = one.Value.Shut.TryGetValue(one.Key.Name, out var at) ? recorder.OnClock(at) : null,
        });
    }

    public async Task<IReadOnlyDictionary<INode, long?>> RestoreAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token)
    {
        var own = AgentProcesses.Own(nodes);
        await UnmountedAsync(step, own, token);
        // Of the machine's own interface, behind all rules: whoever would have heard it.
        var now = await agents.DoAsync(step, own, some => new AgentRequest.CountSent(AgentNetworks.GroupsOf(some)), token);
        var left = own.ToDictionary(node => (INode)node, node => _silent.Remove(node, out var then) && then is not null ? now[node].Sent.GetValueOrDefault(node.SandboxGroup)?.Since(then) : null);
        await agents.DoAsync(step, own, some => new AgentRequest.DropRules(AgentRequest.PowerOff.Rules, AgentNetworks.GroupsOf(some)), token);
        return left;
    }

    public Task AwaitDisksAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token) =>
        UnmountedAsync(step, AgentProcesses.Own(nodes), token);

    // Where it is mounted still, a node would get the file system that was shut, and an error for everything it writes.
    private async Task UnmountedAsync(int step, IReadOnlyList<ClusterNode> nodes, CancellationToken token)
    {
        try
        {
            await Wait.UntilAsync("the disks of nodes without power to be unmounted", Unmounted, async cancelled =>
            {
                var mounted = (await agents.DoAsync(step, nodes, some => new AgentRequest.FindMounted([.. some.Select(node => node.Name)]), cancelled)).Values.SelectMany(answer => answer.Mounted).Distinct().ToList();
                return new Look(mounted.Count == 0, $"{string.Join(", ", mounted)} still mounted");
            }, token);
        }
        catch (WaitException late)
        {
            throw new EnvironmentException(
                "The disks that lost their power are still in use.",
                string.Join(", ", nodes.Select(node => node.Name)),
                late.Message,
                "disks that nobody has mounted once their containers have ended",
                "look for a program that made a mount namespace of its own during the run (lsns -t mnt), and end it");
        }
    }
}
