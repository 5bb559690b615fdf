using KafkaChaos.Agents;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>By the agents: rules, packet queues and packet classes in each node's network namespace.</summary>
/// <param name="cluster">Whose nodes.</param>
/// <param name="agents">Do it.</param>
/// <param name="recorder">Gets what they saw, and has the run's clock.</param>
internal sealed class AgentNetworks(Cluster cluster, RunAgents agents, Recorder recorder) : INetworkRules, INetworkProbe
{
    // By node, what was laid on it.
    private readonly Dictionary<INode, List<NetworkRuleSet>> _laid = [];

    // What was laid on clients together with their zones. These have no other host, so the nodes' agent does it.
    private readonly List<(ClientSandbox Client, NetworkRuleSet Rules)> _laidOnClients = [];

    public async Task<TimeSpan> LayAsync(NetworkRuleSet rules, IReadOnlyList<INode> nodes, IReadOnlyList<INode>? toward, CancellationToken token)
    {
        var own = AgentProcesses.Own(nodes);
        var sparesClients = rules.How is FaultOptions.Isolation { From: not Peers.All, Others: null };
        var along = sparesClients ? [] : cluster.Clients?.HitBy(rules.Step, nodes) ?? [];
        var otherEnd = toward is null ? null : EndsOf(rules.How.OtherEnd, toward);
        var done = await (rules.How switch
        {
            FaultOptions.Slowness slowness => SlowAsync(rules, slowness, own, along, otherEnd, token),
            FaultOptions.Isolation isolation when otherEnd is not null => CutAsync(rules, isolation.Direction, own, along, otherEnd, token),
            _ => IsolateAsync(rules, (FaultOptions.Isolation)rules.How, own, along, token),
        });
        _laidOnClients.AddRange(along.Select(client => (client, rules)));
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
        var ofNode = _laid.GetValueOrDefault(node) ?? [];
        foreach (var rules in ofNode)
        {
            var (counts, commands) = await CountAsync(rules, [node], token);
            recorder.Record(new AgentActed(step, commands) { At = recorder.Now });
            sum += counts[node];
            await RemoveAsync(step, rules, own, own[0], token);
        }

        // The zone's clients may also have the rules of a step that didn't go to this node.
        foreach (var laid in _laidOnClients.FindAll(laid => laid.Client.Zone == node.Node.Zone && ofNode.Contains(laid.Rules)))
        {
            await RemoveAsync(step, laid.Rules, own, laid.Client, token);
            _laidOnClients.Remove(laid);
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

    public Task<FaultReading> CheckRulesAsync(INode node, NetworkRuleSet rules, CancellationToken cancellationToken) =>
        agents.CheckAsync(node, own => CheckOf(rules, own), cancellationToken);

    private List<ISandbox> EndsOf(Target? target, IReadOnlyList<INode> nodes) =>
        [.. AgentProcesses.Own(nodes), .. cluster.Clients?.Within(target, nodes) ?? []];

    private Task<TimeSpan> IsolateAsync(
        NetworkRuleSet rules, FaultOptions.Isolation isolation, IReadOnlyList<ClusterNode> nodes, List<ClientSandbox> along, CancellationToken token)
    {
        var ofClients = along.Select(client => ClientRules.OfClient(client, [.. nodes, .. along], isolation.Direction));
        return ActAsync(rules.Step, nodes, some => new AgentRequest.SetRules(rules.Name, [.. some.Select(OfNode), .. ofClients], Last: false), token);

        SandboxRules OfNode(ClusterNode node) =>
            ClientRules.OfNode(NetworkRules.Of(cluster, node, nodes, isolation), isolation, cluster.Clients?.All ?? [], along);
    }

    private Task<TimeSpan> CutAsync(
        NetworkRuleSet rules,
        Direction direction,
        IReadOnlyList<ClusterNode> nodes,
        List<ClientSandbox> along,
        List<ISandbox> otherEnd,
        CancellationToken token)
    {
        var others = otherEnd.Except(along).ToList();
        return ActAsync(rules.Step, nodes, some => RulesOf([.. some, .. along]), token);

        AgentRequest RulesOf(IReadOnlyList<ISandbox> places) =>
            new AgentRequest.SetRules(rules.Name, [.. places.Select(place => NetworkRules.Between(place, others, direction))], Last: false);
    }

    private async Task<TimeSpan> SlowAsync(
        NetworkRuleSet rules,
        FaultOptions.Slowness slowness,
        IReadOnlyList<ClusterNode> nodes,
        List<ClientSandbox> along,
        List<ISandbox>? toward,
        CancellationToken token)
    {
        var (done, number) = (recorder.Now, NumberOf(rules));
        if (rules.Delays)
        {
            var (delay, jitter) = ((long)(slowness.Delay?.TotalNanoseconds ?? 0), (long)(slowness.Jitter?.TotalNanoseconds ?? 0));
            await OnAllAsync(places => new AgentRequest.DelayPackets(rules.Name, number, delay, jitter, rules.Step, GroupsOf(places)));
        }

        if (IsRuled(rules))
        {
            done = await OnAllAsync(places =>
                new AgentRequest.SetRules(rules.Name, [.. places.Select(place => NetworkRules.Of(place, toward, slowness, number))], Last: true));
        }

        if (slowness.BytesPerSecond is { } rate)
        {
            done = await OnAllAsync(places =>
                new AgentRequest.LimitRates(number, rate, [.. places.Select(place => NetworkRules.Limited(place, toward))]));
        }

        return done;

        Task<TimeSpan> OnAllAsync(Func<IReadOnlyList<ISandbox>, AgentRequest> request) =>
            ActAsync(rules.Step, nodes, some => request([.. some, .. along]), token);
    }

    /// <param name="onHost">A node whose agent does it.</param>
    private async Task RemoveAsync(int step, NetworkRuleSet rules, IReadOnlyList<ClusterNode> onHost, ISandbox place, CancellationToken token)
    {
        if (IsRuled(rules))
        {
            await ActAsync(step, onHost, _ => new AgentRequest.DropRules(rules.Name, [place.SandboxGroup]), token);
        }

        if (rules.Delays)
        {
            await ActAsync(step, onHost, _ => new AgentRequest.ReleasePackets(rules.Name, [place.SandboxGroup]), token);
        }

        if (rules.Limits)
        {
            await ActAsync(step, onHost, _ => new AgentRequest.FreeRates(NumberOf(rules), [place.SandboxGroup]), token);
        }
    }

    private async Task<TimeSpan> ActAsync(int step, IReadOnlyList<ClusterNode> nodes, Func<IReadOnlyList<ClusterNode>, AgentRequest> request, CancellationToken token) =>
        agents.Done(await agents.DoAsync(step, nodes, request, token));

    /// <summary>Of the processes that hold the nodes' network namespaces.</summary>
    internal static List<string> GroupsOf(IEnumerable<ISandbox> nodes) => [.. nodes.Select(node => node.SandboxGroup)];

    /// <summary>The request that checks each part of what <see cref="LayAsync"/> did to a node.</summary>
    private static AgentRequest.CheckNetwork CheckOf(NetworkRuleSet rules, ClusterNode node) => new(
        node.SandboxGroup,
        Rules: IsRuled(rules) ? rules.Name : null,
        Queue: rules.Delays ? NumberOf(rules) : null,
        Class: rules.Limits ? NumberOf(rules) : null);

    private static bool IsRuled(NetworkRuleSet rules) => rules.Drops || rules.Delays;

    // Of a step's packet queue and of its limit.
    private static ushort NumberOf(NetworkRuleSet rules) => (ushort)(rules.Step + 1);
}
