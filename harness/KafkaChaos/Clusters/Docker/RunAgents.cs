using KafkaChaos.Agents;
using KafkaChaos.Histories;

namespace KafkaChaos.Clusters;

/// <summary>A run's agents: one, or one on each host, which does what is asked for the nodes there, all at the same time.</summary>
/// <param name="of">The agent on a node's host.</param>
/// <param name="recorder">Gets what they did, and has the run's clock.</param>
internal sealed class RunAgents(Func<ClusterNode, Agent> of, Recorder recorder)
{
    /// <summary>Has each agent do its part. What it did is recorded, also where it came no further.</summary>
    /// <param name="step">Of which step it is a part.</param>
    /// <param name="nodes">At least one.</param>
    /// <param name="request">Made for those of them that are on one host.</param>
    /// <param name="token">Ends the wait, not the act.</param>
    /// <returns>By node, the answer of its agent.</returns>
    /// <exception cref="EnvironmentException">An agent refused, or does not answer.</exception>
    public Task<IReadOnlyDictionary<ClusterNode, AgentAnswer>> DoAsync(int step, IReadOnlyList<ClusterNode> nodes, Func<IReadOnlyList<ClusterNode>, AgentRequest> request, CancellationToken token) =>
        EachAsync(nodes, (agent, own) => agent.DoAsync(step, request(own), recorder, token));

    /// <summary>The same of a look, which is not recorded.</summary>
    public Task<IReadOnlyDictionary<ClusterNode, AgentAnswer>> LookAsync(IReadOnlyList<ClusterNode> nodes, Func<IReadOnlyList<ClusterNode>, AgentRequest> request, CancellationToken token) =>
        EachAsync(nodes, (agent, own) => agent.DoAsync(request(own), token));

    /// <summary>Has the agent on a node's host read the state of a fault.</summary>
    public async Task<FaultReading> CheckAsync(INode node, Func<ClusterNode, AgentRequest> request, CancellationToken token)
    {
        var answers = await LookAsync([(ClusterNode)node], own => request(own[0]), token);
        var state = answers.Values.Single().State!;
        return new(state.Holds, state.Seen);
    }

    /// <summary>When the last of them was done, on the run's clock.</summary>
    public TimeSpan Done(IReadOnlyDictionary<ClusterNode, AgentAnswer> answers) => recorder.OnClock(answers.Values.Max(answer => answer.Done));

    private async Task<IReadOnlyDictionary<ClusterNode, AgentAnswer>> EachAsync(IReadOnlyList<ClusterNode> nodes, Func<Agent, IReadOnlyList<ClusterNode>, Task<AgentAnswer>> ask)
    {
        var answers = await Task.WhenAll(nodes.GroupBy(of).Select(async own => (Nodes: own, Answer: await ask(own.Key, [.. own]))));
        return answers.SelectMany(one => one.Nodes.Select(node => (node, one.Answer))).ToDictionary(one => one.node, one => one.Answer);
    }
}
