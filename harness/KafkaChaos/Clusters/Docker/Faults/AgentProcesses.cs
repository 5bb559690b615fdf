using KafkaChaos.Agents;
using KafkaChaos.Histories;

namespace KafkaChaos.Clusters;

/// <summary>By the agents: freezes the control groups of all nodes at once, and kills or thaws what is in them.</summary>
/// <param name="cluster">Whose nodes.</param>
/// <param name="agents">Do it.</param>
/// <param name="recorder">Has the run's clock.</param>
internal sealed class AgentProcesses(Cluster cluster, RunAgents agents, Recorder recorder) : IOneInstant, IFreezerProbe
{
    public Task<IReadOnlyDictionary<INode, Effect>> KillAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token) =>
        DoAsync(step, nodes, own => new AgentRequest.Kill(cluster.GroupsOver(own), GroupsOf(own)), token);

    public Task<IReadOnlyDictionary<INode, Effect>> FreezeAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token) =>
        DoAsync(step, nodes, own => new AgentRequest.Freeze(cluster.GroupsOver(own), GroupsOf(own)), token);

    public Task<IReadOnlyDictionary<INode, Effect>> ThawAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token) =>
        DoAsync(step, nodes, own => new AgentRequest.Thaw(GroupsOf(own)), token);

    public Task<FaultReading> CheckFrozenAsync(INode node, CancellationToken cancellationToken) =>
        agents.CheckAsync(node, own => new AgentRequest.CheckFreezer(own.Group), cancellationToken);

    /// <summary>What an answer says of a node.</summary>
    internal static Effect EffectOn(ClusterNode node, AgentAnswer answer, Recorder recorder)
    {
        var deaths = answer.Deaths.Where(death => death.Group == node.Group).ToList();
        return new Effect(recorder.OnClock(answer.Began), recorder.OnClock(answer.Done))
        {
            Ended = [.. deaths.Select(death => death.Process)],
            Died = deaths.Count > 0 ? recorder.OnClock(deaths.Max(death => death.At)) : null,
        };
    }

    /// <summary>The nodes as this platform made them.</summary>
    internal static List<ClusterNode> Own(IEnumerable<INode> nodes) => [.. nodes.Cast<ClusterNode>()];

    private static List<string> GroupsOf(IReadOnlyList<ClusterNode> nodes) => [.. nodes.Select(node => node.Group)];

    private async Task<IReadOnlyDictionary<INode, Effect>> DoAsync(int step, IReadOnlyList<INode> nodes, Func<IReadOnlyList<ClusterNode>, AgentRequest> request, CancellationToken token) =>
        (await agents.DoAsync(step, Own(nodes), request, token)).ToDictionary(one => (INode)one.Key, one => EffectOn(one.Key, one.Value, recorder));
}
