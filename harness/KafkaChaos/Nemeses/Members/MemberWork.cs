using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Probing;

namespace KafkaChaos.Nemeses;

/// <summary>What a run has for changes of its members.</summary>
/// <param name="Metadata">Of the cluster.</param>
/// <param name="OwnTopics">The topics that the run makes beside the topology's.</param>
internal sealed record MembershipMeans(IMetadata Metadata, IReadOnlyList<string> OwnTopics);

/// <summary>One step that changes the members.</summary>
/// <param name="Index">Among the scenario's steps.</param>
/// <param name="Fault">What it does.</param>
/// <param name="Token">Ends its waits.</param>
internal sealed record MemberStep(int Index, Fault Fault, CancellationToken Token);

/// <summary>What all changes of the members are made of: starts, stops, waits, and the record of who belongs.</summary>
internal sealed class MemberWork(
    Faults faults, RollingStep rolling, MembershipMeans means, Func<TimeSpan> patience, Recorder recorder)
{
    private readonly IMembership _membership =
        faults.Cluster.Membership ?? throw new FaultException("the members of this cluster can't be changed");

    private readonly HashSet<INode> _started = [.. faults.Cluster.Nodes];

    public ICluster Cluster => faults.Cluster;

    public IMetadata Metadata => means.Metadata;

    public IReadOnlyList<string> OwnTopics => means.OwnTopics;

    public Recorder Recorder => recorder;

    public TimeSpan RecoveryTimeout => patience();

    public ApacheTools Tools { get; } = new(faults.Cluster);

    /// <summary>Whether the quorum changes its voters while it runs.</summary>
    public bool IsDynamic
    {
        get => Members.IsDynamic;
        set => _membership.Current = Members with { IsDynamic = value };
    }

    public Membership Members => _membership.Current;

    public List<INode> Voters => [.. Members.Voters.Select(name => faults.Cluster.Named(name))];

    /// <summary>What Kafka's nodes are told: today's voters and, where they can come, the spare ones.</summary>
    public QuorumList Announced
    {
        get
        {
            var mayJoin = IsDynamic || !faults.Cluster.Topology.IsKRaft;
            var coming = faults.Cluster.AllNodes.Where(node => mayJoin && node.Node is { IsSpare: true, CanVote: true });
            return new([.. Members.Voters.Union(coming.Select(node => node.Name))], IsDynamic);
        }
    }

    /// <summary>Whether a node was started, and no fault keeps it from the others.</summary>
    public bool IsUp(INode node) =>
        _started.Contains(node) && (faults.States[node.Name] & (NodeState.Down | NodeState.Isolated)) == 0;

    /// <summary>Whether a node has no process, so that it can be given another configuration.</summary>
    public bool IsStopped(INode node) => (faults.States[node.Name] & (NodeState.Dead | NodeState.Off)) != 0;

    /// <summary>One of these nodes that can run a tool.</summary>
    /// <exception cref="FaultException">All are down.</exception>
    public INode AnyUp(IEnumerable<INode> nodes, string what) =>
        nodes.FirstOrDefault(IsUp) ?? throw new FaultException($"no {what} runs, so nobody can be asked");

    /// <summary>Starts nodes with these voters in their configuration, and waits until they serve.</summary>
    public Task StartAsync(MemberStep step, IReadOnlyList<INode> nodes, QuorumList quorum)
    {
        foreach (var node in nodes)
        {
            _membership.Configure(node, quorum);
        }

        return StartAsync(step, nodes);
    }

    /// <summary>The same with the configuration that they have.</summary>
    public Task StartAsync(MemberStep step, IReadOnlyList<INode> nodes)
    {
        _started.UnionWith(nodes);
        return rolling.StartAsync(step.Index, null, nodes, step.Fault, step.Token);
    }

    /// <summary>Has a stopped voter of the old quorum start next with these voters, and without its metadata.</summary>
    public void Erase(MemberStep step, INode node, QuorumList quorum)
    {
        _membership.Configure(node, quorum with { ErasesMetadata = true });
        _membership.Note(node, quorum);
        _membership.Current = Members with { Ousted = [.. Members.Ousted.Except([node.Name])] };
        faults.Starter.Erasures.Expect(step.Index, node);
    }

    /// <summary>Gives a stopped node these voters for its next start.</summary>
    public void Configure(INode node, QuorumList quorum) => _membership.Configure(node, quorum);

    /// <summary>Kills those of these nodes that have a process, whatever faults they have.</summary>
    public async Task KillAsync(MemberStep step, IEnumerable<INode> nodes)
    {
        await faults.Starter.RestartPendingAsync(step.Token);
        if (nodes.Where(node => !IsStopped(node)).ToList() is { Count: > 0 } running)
        {
            await rolling.PartAsync(step.Index, Fault.Kill, null, running, step.Fault, step.Token);
        }
    }

    /// <summary>Those of these nodes that are up and say that they lead.</summary>
    public async Task<List<INode>> LeadersAsync(IEnumerable<INode> members, CancellationToken cancellationToken)
    {
        var running = members.Where(IsUp).ToList();
        var statuses = await Task.WhenAll(running.Select(member => Metadata.MemberAsync(member, cancellationToken)));
        return [.. running.Where((_, index) => statuses[index].Mode is MemberMode.Leader or MemberMode.Standalone)];
    }

    /// <summary>Shuts down those of these nodes that are up.</summary>
    public async Task StopAsync(MemberStep step, IEnumerable<INode> nodes, TimeSpan? grace = null)
    {
        var options = grace is { } given ? new FaultOptions.Shutdown(given) : null;
        if (nodes.Where(IsUp).ToList() is { Count: > 0 } running)
        {
            await rolling.PartAsync(step.Index, Fault.Stop, options, running, step.Fault, step.Token);
        }
    }

    /// <summary>Restarts a node with these voters. One that is down gets them with its next container.</summary>
    public async Task RestartAsync(MemberStep step, INode node, QuorumList quorum)
    {
        if (IsUp(node))
        {
            await StopAsync(step, [node]);
            await StartAsync(step, [node], quorum);
        }
        else if (IsStopped(node))
        {
            _membership.Configure(node, quorum);
        }
        else
        {
            throw new FaultException($"{node.Name} is frozen or cut off, so it can't be restarted; undo that first");
        }
    }

    /// <summary>Takes note of the voters that a node has learned of while it ran.</summary>
    public void Note(INode node, QuorumList quorum) => _membership.Note(node, quorum);

    /// <summary>Has the run and its history count on these nodes from now on.</summary>
    public void Become(Membership members)
    {
        _membership.Current = members;
        recorder.Record(new MembersChanged(members.Nodes, members.Voters) { At = recorder.Now });
    }

    public void BecomeVoters(IEnumerable<INode> voters) =>
        Become(Members.WithVoters([.. voters.Select(voter => voter.Name)], faults.Cluster.Topology));

    /// <exception cref="WaitException">The cluster did not get there in the time that a recovery may take.</exception>
    public Task UntilAsync(MemberStep step, string condition, Func<CancellationToken, Task<Look>> poll) =>
        Wait.UntilAsync(condition, patience(), poll, step.Token);

    /// <summary>Waits until all replicas are in sync, unless a broker is down, so that they can't be.</summary>
    public Task InSyncAsync(MemberStep step) => faults.Cluster.Brokers.Any() && faults.Cluster.Brokers.All(IsUp)
        ? rolling.InSyncAsync(step.Index, timeout: null, step.Token)
        : Task.CompletedTask;

    /// <summary>Waits until the pollers have seen every voter serve, unless one is down.</summary>
    public Task QuorumWholeAsync(MemberStep step) =>
        faults.Cluster.Members.All(IsUp) ? rolling.QuorumWholeAsync(step.Index, step.Token) : Task.CompletedTask;
}
