using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>Drops, delays, loses and limits the packets between its nodes and others, on connections that stand as on new ones; nodes of one target go on hearing each other.</summary>
/// <remarks>
/// No client talks to a broker that leads no partition, so its isolation from clients may have no packet to drop at
/// first. The run then goes on, and is inconclusive if none was dropped before the heal.
/// </remarks>
/// <param name="cluster">Where the nodes are.</param>
/// <param name="starter">Says when a healed node serves.</param>
/// <param name="states">What faults have left the nodes in.</param>
/// <param name="recorder">Gets what was seen.</param>
internal sealed class NetworkFaults(ICluster cluster, NodeStarter starter, NodeStates states, Recorder recorder)
{
    private const NodeState NoProcess = NodeState.Dead | NodeState.Off | NodeState.Paused;

    // By node, what it is cut off from.
    private readonly Dictionary<INode, List<CutOff>> _cuts = [];

    private INetworkRules Network => cluster.Network ?? throw new FaultException("networks cannot be broken here");

    // All that talk do so several times in a session; that packets met the rules shows long before.
    private TimeSpan BiteDeadline => 2 * cluster.LongestSession;

    // Who has nothing else to say keeps its session, by a word in every third of it.
    private TimeSpan TalkInterval => cluster.LongestSession / 2;

    /// <returns>Why an isolation would change nothing on a node; null where it would.</returns>
    public string? Objection(INode node, IReadOnlyList<INode> together, FaultOptions.Isolation isolation, IReadOnlyList<INode>? otherEnd) =>
        CutOff.Of(cluster.Nodes, node, together, isolation, otherEnd).Objection(_cuts.GetValueOrDefault(node) ?? []);

    /// <exception cref="EnvironmentException">The platform could not do it.</exception>
    /// <exception cref="FaultException">A node had no packet to drop, though its process runs.</exception>
    public async Task IsolateAsync(
        int step, IReadOnlyList<INode> nodes, FaultOptions.Isolation isolation, IReadOnlyList<INode>? otherEnd, CancellationToken token)
    {
        var (sent, rules) = (recorder.Now, new NetworkRuleSet(step, isolation));
        var done = await Network.LayAsync(rules, nodes, otherEnd, token);
        foreach (var node in nodes)
        {
            _cuts.TryAdd(node, []);
            _cuts[node].Add(CutOff.Of(cluster.Nodes, node, nodes, isolation, otherEnd));
        }

        var met = await MetAsync(Fault.Isolate, nodes, rules, "dropped", isAwaited: true, token);
        foreach (var node in nodes)
        {
            recorder.Record(new FaultApplied(step, Fault.Isolate, node.Name, sent, recorder.Now, done, Proof(node, met[node], "dropped")) { At = recorder.Now, Packets = met[node].All });
        }
    }

    /// <param name="step">The step's index.</param>
    /// <param name="nodes">Those that are slow.</param>
    /// <param name="slowness">How.</param>
    /// <param name="toward">The other end; null for everybody.</param>
    /// <param name="token">Ends the waits.</param>
    /// <exception cref="EnvironmentException">The platform could not do it.</exception>
    /// <exception cref="FaultException">A node had no packet to slow, though its process runs and it is slow toward everybody.</exception>
    public async Task SlowAsync(int step, IReadOnlyList<INode> nodes, FaultOptions.Slowness slowness, IReadOnlyList<INode>? toward, CancellationToken token)
    {
        var (sent, rules) = (recorder.Now, new NetworkRuleSet(step, slowness));
        var done = await Network.LayAsync(rules, nodes, toward, token);

        // A link to nodes that are away may have no packets until they return. The heal then has the proof.
        var isIdle = !rules.Drops && toward?.All(other => !Runs(other) || states[other.Name].HasFlag(NodeState.Cut)) == true;
        var met = await MetAsync(Fault.Slow, nodes, rules, "slowed", isAwaited: !isIdle, token);
        foreach (var node in nodes)
        {
            recorder.Record(new FaultApplied(step, Fault.Slow, node.Name, sent, recorder.Now, done, Proof(node, met[node], "lost"))
            {
                At = recorder.Now,
                Packets = met[node].All,
                Lost = rules.Drops ? met[node].Dropped : null,
                Delayed = rules.Delays ? met[node].Delayed : null,
                Undelayed = rules.Delays ? met[node].Undelayed : null,
                Limited = rules.Limits ? met[node].Limited : null,
            });
        }
    }

    /// <returns>Null on a running cluster, whose heal fails if the rules are gone.</returns>
    public async Task<FaultReading?> CheckAsync(OpenFault open, CancellationToken token) =>
        cluster.Network is INetworkProbe probe ? await probe.CheckRulesAsync(open.Node, new(open.Step, open.Options!), token) : null;

    /// <summary>Takes away all that was laid on the nodes, whichever step did so, and looks whether it is gone.</summary>
    /// <exception cref="EnvironmentException">The platform could not do it, or a node does not come to serve again.</exception>
    public async Task HealAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token)
    {
        var sent = recorder.Now;
        var met = new Dictionary<INode, PacketCounts>();
        foreach (var node in nodes)
        {
            met[node] = await Network.LiftAsync(step, node, token);
            _cuts.Remove(node);
            states.Take(Fault.Heal, node.Name);
        }

        var (looked, remains) = await Network.FindRemainsAsync(step, nodes, token);
        await Task.WhenAll(nodes.Select(async node =>
        {
            var seen = (states[node.Name] & NoProcess) != 0 ? "its process does not run" : await starter.SeenAsync(node, token);
            var left = remains[node].Count == 0
                ? "its network rules are removed"
                : $"these network rules remain: {string.Join("; ", remains[node])}";
            recorder.Record(new FaultApplied(step, Fault.Heal, node.Name, sent, recorder.Now, looked, $"{Met(met[node], "dropped")} until then; {left}; {seen}")
            {
                At = recorder.Now,
                Packets = met[node].All,
                Delayed = met[node].Delayed,
                Undelayed = met[node].Undelayed,
                Limited = met[node].Limited,
                Remains = remains[node],
            });
        }));
    }

    private static string Met(PacketCounts counts, string dropped) => counts.Words(dropped) is { Length: > 0 } words ? words : "no packet was affected";

    private bool Runs(INode node) => (states[node.Name] & NoProcess) == 0;

    // A full disk may have ended its process, and an isolation may drop all its packets before they can be slowed.
    private bool MayBeSilent(INode node, Fault fault) =>
        states[node.Name].HasFlag(NodeState.Full) || (fault == Fault.Slow && states[node.Name].HasFlag(NodeState.Cut));

    private string Proof(INode node, PacketCounts met, string dropped) =>
        met != default ? $"{met.Words(dropped)} so far"
        : Runs(node) ? "its network rules are in place; no packet was affected so far"
        : "its network rules are in place; its process does not run, so no packet was affected";

    // Waits until every node whose process runs has met them; where they are toward some, for one that has, and the others as long as those that talk need.
    private async Task<Dictionary<INode, PacketCounts>> MetAsync(
        Fault fault, IReadOnlyList<INode> nodes, NetworkRuleSet rules, string word, bool isAwaited, CancellationToken token)
    {
        var (began, running) = (recorder.Now, nodes.Where(Runs).ToList());
        var (met, commands) = (nodes.ToDictionary(node => node, _ => default(PacketCounts)), (IReadOnlyList<string>)[]);
        try
        {
            await Wait.UntilAsync($"a packet of each node to be {word}", BiteDeadline, async cancelled =>
            {
                (var counts, commands) = await Network.CountAsync(rules, running, cancelled);
                foreach (var (node, count) in counts)
                {
                    met[node] = count;
                }

                var without = running.Where(node => !rules.Bit([met[node]])).ToList();
                var needNotTalk = rules.IsOfCallers
                    || (rules.Toward && rules.Bit(met.Values))
                    || without.TrueForAll(node => MayBeSilent(node, fault));
                return new Look(
                    !isAwaited || without.Count == 0 || (needNotTalk && recorder.Now - began > TalkInterval),
                    string.Join("; ", without.Select(node => $"{node.Name}: {Met(met[node], word)}")));
            }, token);
        }
        catch (WaitException late) when (!rules.Toward)
        {
            throw new FaultException($"the {FaultKind.Of(fault).Noun} was not seen to take effect: {late.Message}", late)
            {
                Remedy = "aim the step at nodes that have such traffic, or undo the fault that keeps them silent",
            };
        }
        // Its nodes may have nothing to say to those others; the history shows that none did.
        catch (WaitException)
        {
        }

        // Of many looks the one that the proof states.
        recorder.Record(new AgentActed(rules.Step, commands) { At = recorder.Now });
        return met;
    }
}
