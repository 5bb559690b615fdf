using KafkaChaos.Clusters;
using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>A cluster that somebody else runs, as clients see it. Of its nodes, those that the user listed may be broken.</summary>
internal sealed class RunningCluster : ICluster
{
    private readonly Breaking? _breaking;
    private readonly UndoJournal _journal;
    private readonly Recorder _recorder;
    private readonly FaultGate _gate;
    private readonly OutageWatch _outages;

    /// <param name="topology">Its nodes, the brokers with the ids that they have.</param>
    /// <param name="options">How it is reached, and how its nodes are broken.</param>
    /// <param name="journal">Gets the undo of each fault.</param>
    /// <param name="recorder">Has the run's clock, and what is seen of the nodes.</param>
    public RunningCluster(Topology topology, RunningOptions options, UndoJournal journal, Recorder recorder)
    {
        (Topology, Access, _breaking, _journal, _recorder) = (topology, options.Access, options.Breaking, journal, recorder);
        var (endpoints, safeguards) = (options.Endpoints, options.Safeguards);
        Processes =
        [
            .. (_breaking?.Nodes ?? []).Select(node =>
                new RunningProcess(node with { Endpoint = endpoints[node.Name] }, _breaking!.Control, journal, safeguards)),
        ];
        Network = _breaking?.Control.Network is { } network ? new RunningNetwork(network, Processes, recorder) : null;
        Nodes = [.. topology.Nodes.Select(node => new RunningNode(node, endpoints[node.Name], Processes.FirstOrDefault(one => one.Node.Name == node.Name)))];
        _gate = new(this, safeguards.Admin, journal, safeguards.Times);
        _outages = new(topology, this.LongestSession);
        if (_breaking is not null)
        {
            _breaking.Control.ReportProcessesTo((node, process) => journal.Note(new FaultCommandStarted(node.Name, process)));
            recorder.Recorded += _outages.Add;
            recorder.Recorded += NoteUndone;
        }
    }

    public Topology Topology { get; }

    public ClusterAccess Access { get; }

    public IReadOnlyList<INode> Nodes { get; }

    /// <summary>Of the nodes that may be broken.</summary>
    public IReadOnlyList<RunningProcess> Processes { get; }

    public INetworkRules? Network { get; }

    /// <summary>The nodes that KafkaChaos broke and did not see run again.</summary>
    public IEnumerable<Node> Down => Processes.Where(process => process.Cure is not null).Select(process => Topology.NodeNamed(process.Node.Name));

    public bool IsSupervised => true;

    public string MeansOf(Fault fault) => _breaking?.Control.Means ?? "somebody else";

    public string? Objection(Fault fault, IReadOnlyList<INode> nodes) => _breaking?.Rules.Objection(fault, [.. nodes.Select(node => node.Node)], Down, IsIsolated);

    /// <summary>A rolling step is checked before each of its parts.</summary>
    public Task ReadyAsync(Fault fault, IReadOnlyList<INode> nodes, CancellationToken token) =>
        _breaking is null || fault.IsUndo() || fault.Returns() ? Task.CompletedTask : PassAsync(_breaking, nodes, token);

    /// <exception cref="EnvironmentException">A node went away that no step had touched.</exception>
    public void RequireNoOutage()
    {
        if (_outages.Find(_recorder.Now) is { } outage)
        {
            throw new EnvironmentException(
                "There was an outage that no step caused, so KafkaChaos ended the experiment.",
                Access.Bootstrap,
                outage,
                "a cluster that only the steps disturb",
                "find out whether the node crashed, somebody else stopped it, or the network to it failed");
        }
    }

    public Task FollowProcessesAsync(Action<ProcessEvent> tell, CancellationToken token) =>
        Task.WhenAll(Nodes.Select(node => new NodeConnection(node, () => IsIsolated(node.Node), tell).FollowAsync(token)));

    private async Task PassAsync(Breaking breaking, IReadOnlyList<INode> nodes, CancellationToken token)
    {
        await _gate.PassAsync(nodes, token);

        // Not only the targets: a wrong node must end the run before its first fault.
        var healthy = Processes.Select(process => process.Node).Where(node => !_journal.State.Broken.ContainsKey(node.Name));
        await breaking.Control.IdentifyAsync([.. healthy], new(breaking.ClusterId, Topology.Topics[0].Name), token);
        RequireNoOutage();
    }

    // A step records its undo when the node is ready again.
    private void NoteUndone(HistoryEvent recorded)
    {
        if (recorded is FaultApplied applied && applied.Fault.IsUndo())
        {
            _journal.Note(new UndoDone(applied.Node, applied.Fault));
        }
    }

    private bool IsIsolated(Node node) => Processes.Any(process => process.IsIsolated && process.Node.Name == node.Name);
}

/// <summary>How a run may break the cluster that it attaches to.</summary>
/// <param name="Control">Does it.</param>
/// <param name="Nodes">To these, and to no other.</param>
/// <param name="AtOnce">How many of them may be down at once; null for those of one zone.</param>
internal sealed record Breaking(INodeControl Control, IReadOnlyList<ControlledNode> Nodes, int? AtOnce)
{
    /// <summary>Kafka's id of the cluster that the nodes must belong to.</summary>
    public string ClusterId { get; init; } = "";

    public DamageRules Rules { get; } = new(Nodes.Select(node => node.Name).ToHashSet(), Control.Faults, AtOnce) { Refusal = Control.Refusal };
}
