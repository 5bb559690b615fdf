using KafkaChaos.Agents;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>By the agents: rules, packet queues and packet classes in each node's network namespace.</summary>
/// <param name="cluster">Whose nodes.</param>
/// <param name="agents">Do it.</param>
/// <param name="recorder">Gets what they saw, and has the run's clock.</param>
internal sealed class AgentNetworks(Cluster cluster, RunAgents agents, Recorder recorder) : INetworkRules
{
    // By node, what was laid on it.
    private readonly Dictionary<INode, List<NetworkRuleSet>> _laid = [];

    public async Task<TimeSpan> LayAsync(NetworkRuleSet rules, IReadOnlyList<INode> nodes, IReadOnlyList<INode>? toward, CancellationToken token)
    {
        var (own, others) = (AgentProcesses.Own(nodes), toward is null ? null : AgentProcesses.Own(toward));
        var done = rules.How is FaultOptions.Slowness slowness
            ? await SlowAsync(rules, slowness, own, others, token)
            : await ActAsync(rules.Step, own, some => new AgentRequest.SetRules(rules.Name, [.. some.Select(node => NetworkRules.Of(cluster, node, own, (FaultOptions.Isolation)rules.How))], Last: false), token);
        foreach (var node in nodes)
        {
            _laid.TryAdd(node, []);
            _laid[node].Add(rules);
        }

        return done;
    }

    public async Task<(IReadOnlyDictionary<INode, PacketCounts> Met, IReadOnlyList<string> Commands)> CountAsync(NetworkRuleSet rules, IReadOnlyList<INode> nodes, CancellationToken token)
    {
        var (own, commands) = (AgentProcesses.Own(nodes), new List<string>());
        var counts = nodes.ToDictionary(node => node, _ => default(PacketCounts));
        if (IsRuled(rules))
        {
            var answers = await agents.LookAsync(own, some => new AgentRequest.CountPackets(rules.Name, GroupsOf(some)), token);
            commands.AddRange(answers.Values.Distinct().SelectMany(answer => answer.Commands));
            foreach (var (node, answer) in answers)
            {
                var met = answer.Met[node.SandboxGroup];
                counts[node] += new PacketCounts(met.Dropped, met.Delayed, met.Undelayed, 0);
            }
        }

        if (rules.Limits)
        {
            var answers = await agents.LookAsync(own, some => new AgentRequest.CountLimited(NumberOf(rules), GroupsOf(some)), token);
            commands.AddRange(answers.Values.Distinct().SelectMany(answer => answer.Commands));
            foreach (var (node, answer) in answers)
            {
                counts[node] += new PacketCounts(0, 0, 0, answer.Limited[node.SandboxGroup]);
            }
        }

        return (counts, commands);
    }

    public async Task<PacketCounts> LiftAsync(int step, INode node, CancellationToken token)
    {
        var (sum, own) = (default(PacketCounts), AgentProcesses.Own([node]));
        foreach (var rules in _laid.GetValueOrDefault(node) ?? [])
        {
            var (counts, commands) = await CountAsync(rules, [node], token);
            recorder.Record(new AgentActed(step, commands) { At = recorder.Now });
            sum += counts[node];
            if (IsRuled(rules))
            {
                await ActAsync(step, own, some => new AgentRequest.DropRules(rules.Name, GroupsOf(some)), token);
            }

            if (rules.Delays)
            {
                await ActAsync(step, own, some => new AgentRequest.ReleasePackets(rules.Name, GroupsOf(some)), token);
            }

            if (rules.Limits)
            {
                await ActAsync(step, own, some => new AgentRequest.FreeRates(NumberOf(rules), GroupsOf(some)), token);
            }
        }

        _laid.Remove(node);
        return sum;
    }

    public async Task<(TimeSpan At, IReadOnlyDictionary<INode, IReadOnlyList<string>> Remains)> FindRemainsAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token)
    {
        var own = AgentProcesses.Own(nodes);
        var looks = await agents.DoAsync(step, own, some => new AgentRequest.FindRemains(GroupsOf(some)), token);
        return (agents.Done(looks), looks.ToDictionary(one => (INode)one.Key, one => one.Value.Remains[one.Key.SandboxGroup]));
    }

    private async Task<TimeSpan> SlowAsync(NetworkRuleSet rules, FaultOptions.Slowness slowness, IReadOnlyList<ClusterNode> nodes, IReadOnlyList<ClusterNode>? toward, CancellationToken token)
    {
        var (done, number) = (recorder.Now, NumberOf(rules));
        if (rules.Delays)
        {
            var (delay, jitter) = (slowness.Delay ?? TimeSpan.Zero, slowness.Jitter ?? TimeSpan.Zero);
            await ActAsync(rules.Step, nodes, some => new AgentRequest.DelayPackets(rules.Name, number, (long)delay.TotalNanoseconds, (long)jitter.TotalNanoseconds, rules.Step, GroupsOf(some)), token);
        }

        if (IsRuled(rules))
        {
            done = await ActAsync(rules.Step, nodes, some => new AgentRequest.SetRules(rules.Name, [.. some.Select(node => NetworkRules.Of(node, toward, slowness, number))], Last: true), token);
        }

        if (slowness.BytesPerSecond is { } rate)
        {
            done = await ActAsync(rules.Step, nodes, some => new AgentRequest.LimitRates(number, rate, [.. some.Select(node => NetworkRules.Limited(node, toward))]), token);
        }

        return done;
    }

    private async Task<TimeSpan> ActAsync(int step, IReadOnlyList<ClusterNode> nodes, Func<IReadOnlyList<ClusterNode>, AgentRequest> request, CancellationToken token) =>
        agents.Done(await agents.DoAsync(step, nodes, request, token));

    /// <summary>Of the processes that hold the nodes' network namespaces.</summary>
    internal static List<string> GroupsOf(IEnumerable<ClusterNode> nodes) => [.. nodes.Select(node => node.SandboxGroup)];

    private static bool IsRuled(NetworkRuleSet rules) => rules.Drops || rules.Delays;

    // Of a step's packet queue and of its limit.
    private static ushort NumberOf(NetworkRuleSet rules) => (ushort)(rules.Step + 1);
}
