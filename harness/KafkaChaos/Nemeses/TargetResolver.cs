using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Probing;

namespace KafkaChaos.Nemeses;

/// <summary>Finds the nodes of a target; roles are looked up now, not remembered.</summary>
/// <param name="cluster">Where the nodes are.</param>
/// <param name="metadata">Knows the controller.</param>
/// <param name="seed">The scenario's, for random targets.</param>
internal sealed class TargetResolver(ICluster cluster, IMetadata metadata, int seed)
{
    // Such a node may still be named as the holder of a role, until its session ends.
    internal const NodeState Gone = NodeState.Dead | NodeState.Paused | NodeState.Off | NodeState.Cut;

    private readonly Dictionary<string, ResolvedTarget> _named = [];

    /// <summary>What faults have left the nodes in; null where there were none.</summary>
    internal NodeStates? States { get; init; }

    /// <summary>Replaces a target that names the team's service by the partition or group that it stands for.</summary>
    internal Func<Target, Target> Aim { get; init; } = target => target;

    /// <summary>Remembers what a named step went to.</summary>
    internal void Remember(string step, ResolvedTarget resolution) => _named[step] = resolution;

    /// <summary>Nodes that a fault is to be undone on although no step says so.</summary>
    /// <param name="when">Completes "to be undone ...".</param>
    internal ResolvedTarget Still(IReadOnlyList<string> names, Fault undo, string when) =>
        new([.. cluster.Nodes.Where(node => names.Contains(node.Name))], $"to be undone {when} ({FaultKind.Of(undo).Key})");

    /// <summary>The nodes that the observers last saw as a target.</summary>
    /// <exception cref="FaultException">One of them is down already, and the fault is no undo.</exception>
    internal ResolvedTarget LastSeen(IReadOnlySet<string> names, Fault fault)
    {
        var nodes = cluster.Nodes.Where(node => names.Contains(node.Name)).ToList();
        var because = $"as last seen before the quorum was lost: {string.Join(", ", nodes.Select(node => node.Name))}";
        return Alive(new(nodes, because), fault.IsUndo() || nodes.Count > 1 ? NodeState.Well : Gone);
    }

    /// <param name="step">The index of the step whose target it is.</param>
    /// <param name="target">Where.</param>
    /// <param name="token">Ends the look-up.</param>
    /// <exception cref="FaultException">Nothing that is known to live holds the role, or nothing is left after narrowing.</exception>
    internal Task<ResolvedTarget> FindAsync(int step, Target target, CancellationToken token) => FindAsync(step, target, Gone, token);

    /// <summary>As <see cref="FindAsync(int, Target, CancellationToken)"/>, whatever state the holder of a role is in.</summary>
    internal Task<ResolvedTarget> LookUpAsync(int step, Target target, CancellationToken token) => FindAsync(step, target, NodeState.Well, token);

    private async Task<ResolvedTarget> FindAsync(int step, Target target, NodeState gone, CancellationToken token)
    {
        var found = Aim(target) switch
        {
            Target.Nodes named => new ResolvedTarget([.. named.Names.Select(name => cluster.Named(name))], $"node {string.Join(", ", named.Names)}"),
            Target.Machines machines => In(Unit.Machine, machines.Names),
            Target.Zones zones => In(Unit.Zone, zones.Names),
            Target.Domains domains => In(Unit.Domain, domains.Names),
            Target.HolderOf holder => Alive(await HolderAsync(holder.Role, token), gone),
            Target.LeaderOf partition => Alive(await LeaderOfAsync(partition, token), gone),
            Target.CoordinatorOf client => Alive(await CoordinatorAsync(client, token), gone),
            Target.FollowersOf followers => await FollowersAsync(await PartitionOfAsync(followers.Leader, token), gone, token),
            Target.Voters voters => new([.. cluster.Nodes.Where(node => voters.Includes(node.Node))], $"all {voters.Word}"),
            Target.Random random => Chosen(RandomChoice.Of(cluster.Layout, random, seed, step), random.Unit),
            Target.MachineOf outer => Widen(await FindAsync(step, outer.Inner, gone, token), Unit.Machine),
            Target.ZoneOf outer => Widen(await FindAsync(step, outer.Inner, gone, token), Unit.Zone),
            Target.DomainOf outer => Widen(await FindAsync(step, outer.Inner, gone, token), Unit.Domain),
            Target.SameAs same => Present(_named[same.Step].Nodes, $"same as {same.Step}: {_named[same.Step].Because}"),
            Target.QuorumLeader or Target.OutputLeader =>
                throw new InvalidOperationException($"{target} must be resolved before its step is taken."),
        };
        var narrowed = target.Only is { } kind ? found with { Nodes = [.. found.Nodes.Where(node => node.Node.Kind == kind)] } : found;
        return narrowed.Nodes.Count > 0 ? narrowed : throw new FaultException($"the target ({found.Because}) has no node");
    }

    private ResolvedTarget Alive(ResolvedTarget found, NodeState gone) => found.Nodes.FirstOrDefault(node => (States?[node.Name] & gone) is not (null or NodeState.Well)) is { } down
        ? throw new FaultException($"{found.Because}, which an earlier step {FaultKind.ThatLeaves(States![down.Name] & (gone | NodeState.Isolated)).Did}; the next holder is not known yet")
        : found;

    private ResolvedTarget Chosen(IReadOnlyList<string> names, Unit unit) => new(
        [.. names.Select(name => cluster.Named(name))],
        string.Create(CultureInfo.InvariantCulture, $"random {unit.Noun()} of seed {seed}: {string.Join(", ", names)}"));

    private ResolvedTarget Widen(ResolvedTarget inner, Unit unit)
    {
        var around = In(unit, [.. inner.Nodes.Select(node => cluster.Topology.PlaceOf(node.Node, unit)).Distinct()]);
        return around with { Because = $"{inner.Because}, {(unit == Unit.Machine ? "on" : "in")} {around.Because}" };
    }

    private ResolvedTarget In(Unit unit, IReadOnlyList<string> places) => Present(
        [.. cluster.AllNodes.Where(node => places.Contains(cluster.Topology.PlaceOf(node.Node, unit)))],
        $"{unit.Noun()} {string.Join(", ", places)}");

    // Nobody has decommissioned the voters that a rebuild left out, so they still stand in their places.
    private ResolvedTarget Present(IReadOnlyList<INode> nodes, string because)
    {
        var present = nodes.Intersect(cluster.Nodes.Union(cluster.OustedVoters)).ToList();
        var others = string.Join(", ", nodes.Except(present).Select(node => node.Name));
        return new(present, others.Length == 0 ? because : $"{because}, without {others} (not in the cluster)");
    }

    private async Task<ResolvedTarget> HolderAsync(Role role, CancellationToken token)
    {
        var holder = role == Role.Controller ? await ControllerAsync(token) : await LeaderAsync(token);
        return new([holder], $"{(role == Role.Controller ? "controller" : "zookeeper-leader")} is {holder.Name}");
    }

    private async Task<ResolvedTarget> LeaderOfAsync(Target.LeaderOf partition, CancellationToken token)
    {
        var state = await metadata.PartitionAsync(partition.Topic, partition.Partition, token);
        var leader = cluster.Brokers.FirstOrDefault(broker => broker.Node.Id == state?.Leader)
            ?? throw new FaultException($"no broker leads {partition.Topic}/{partition.Partition} now: its state names {(state is null ? "none" : $"leader {state.Leader}")}");
        return new([leader], string.Create(CultureInfo.InvariantCulture, $"leader of {partition.Topic}/{partition.Partition} is {leader.Name}, leader epoch {state!.LeaderEpoch}"));
    }

    /// <summary>Finds the partition whose leader a target names.</summary>
    /// <exception cref="FaultException">It is of an internal topic that doesn't exist yet.</exception>
    internal async Task<Target.LeaderOf> PartitionOfAsync(Target leader, CancellationToken token)
    {
        var aimed = Aim(leader);
        if (aimed is not Target.CoordinatorOf client)
        {
            return (Target.LeaderOf)aimed;
        }

        var partitions = (await metadata.AssignmentAsync(client.Topic, token)).Count;
        if (partitions == 0)
        {
            throw new FaultException(
                $"{client.Subject} has no coordinator, because no client has made Kafka create {client.Topic} yet");
        }

        return new(client.Topic, InternalTopics.PartitionOf(client.Id, partitions));
    }

    // While the leader is gone, one of the followers is about to take its place.
    private async Task<ResolvedTarget> FollowersAsync(Target.LeaderOf partition, NodeState gone, CancellationToken token)
    {
        var leader = Alive(await LeaderOfAsync(partition, token), gone);
        var replicas = (await metadata.AssignmentAsync(partition.Topic, token)).GetValueOrDefault(partition.Partition, []);
        var followers = cluster.Brokers.Where(broker => replicas.Contains(broker.Node.Id)).Except(leader.Nodes);
        return new([.. followers], $"followers of {partition.Topic}/{partition.Partition}, which {leader.Names[0]} leads");
    }

    private async Task<ResolvedTarget> CoordinatorAsync(Target.CoordinatorOf client, CancellationToken token)
    {
        var leader = await LeaderOfAsync(await PartitionOfAsync(client, token), token);
        if (!client.IsSpared)
        {
            return leader with { Because = $"coordinator of {client.Subject}: {leader.Because}" };
        }

        var (coordinator, controller) = (leader.Nodes[0].Name, (await ControllerAsync(token)).Name);
        var other = cluster.Named(Target.CoordinatorOf.Bystander(cluster.Layout, coordinator, controller));
        return new([other], $"the coordinator of {client.Subject} is {coordinator}");
    }

    private async Task<INode> ControllerAsync(CancellationToken token)
    {
        var id = await metadata.ControllerAsync(token);
        return cluster.Nodes.FirstOrDefault(node => node.Node.Kind == NodeKind.Kafka && node.Node.Id == id)
            ?? throw new FaultException("no node is the controller now");
    }

    private async Task<INode> LeaderAsync(CancellationToken token)
    {
        var members = cluster.Ensemble.ToList();
        var statuses = await Task.WhenAll(members.Select(member => metadata.MemberAsync(member, token)));
        return members.Where((_, place) => statuses[place].Mode is MemberMode.Leader or MemberMode.Standalone).FirstOrDefault()
            ?? throw new FaultException("no ensemble member leads now: " + string.Join(", ", members.Zip(statuses, (member, status) => $"{member.Name} {Readiness.Describe(status.Mode)}")));
    }
}
