using System.Collections.Concurrent;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Nemeses;

/// <summary>Asks the planner whether a node can get ready, and keeps those that must wait for a later step.</summary>
internal sealed class PendingStarts(ICluster cluster, NodeStates states, Recorder recorder)
{
    // The states have an undo only once it is over, but nodes that come back together count on each other.
    private readonly ConcurrentDictionary<string, Fault> _undos = new();
    private readonly ConcurrentDictionary<string, bool> _givenUp = new();
    private readonly ConcurrentDictionary<INode, bool> _deferred = new();
    private readonly ConcurrentDictionary<INode, bool> _unawaited = new();

    // Only a step changes this, and a wait asks ten times a second.
    private volatile IReadOnlyList<string>? _cutOff;

    /// <summary>The nodes that network partitions keep from the quorum. They need not be the isolated ones.</summary>
    public Func<IReadOnlyList<string>> CutOff { get; set; } = () => states.In(NodeState.Cut);

    /// <summary>The deferred nodes that no later fault has taken down.</summary>
    public List<INode> Waiting => [.. _deferred.Keys.Where(node => (states[node.Name] & NodeState.Down) == 0)];

    public bool Contains(INode node) => _deferred.ContainsKey(node) || _unawaited.ContainsKey(node);

    public void NoteRequest() => _cutOff = null;

    /// <summary>Counts on nodes for as long as an undo works on them.</summary>
    public async Task DuringAsync(Fault undo, IReadOnlyList<INode> nodes, Func<Task> work)
    {
        foreach (var node in nodes)
        {
            _undos[node.Name] = undo;
            _givenUp.TryRemove(node.Name, out _);
        }

        try
        {
            await work();
        }
        finally
        {
            nodes.ToList().ForEach(node => _undos.TryRemove(node.Name, out _));
        }
    }

    public StartObstacles ObstaclesOf(INode node)
    {
        var cutOff = states.In(NodeState.Isolated).Count > 0 ? _cutOff ??= CutOff() : [];
        var layout = cluster.Layout;
        layout = layout.Kafka is { } kafka ? layout with { Kafka = kafka with { Metadata = cluster.Metadata } } : layout;
        var obstacles = new StartOutlook(layout, StateOf) { Members = cluster.Membership?.Current }.Of(node.Node);

        // Another supervisor may start voters by itself.
        return cluster.IsSupervised ? obstacles & ~StartObstacles.NoQuorum : obstacles;

        NodeState StateOf(string name)
        {
            var state = _undos.TryGetValue(name, out var undo) ? NodeStates.After(states[name], undo) : states[name];
            state = cutOff.Contains(name) ? state | NodeState.Cut : state & ~NodeState.Cut;
            return _givenUp.ContainsKey(name) ? state | NodeState.Dead : state;
        }
    }

    /// <summary>Whether a node can't take part in the cluster until a later step.</summary>
    /// <remarks>A node may still do so with some of its links cut, or without a name.</remarks>
    public bool IsKeptOut(INode node) => (states[node.Name] & NodeState.Down & ~NodeState.Cut) != 0
        || (ObstaclesOf(node) & ~(StartObstacles.Isolation | StartObstacles.HiddenName)) != 0;

    /// <returns>What to say of a node that has no quorum to join; null if it has one.</returns>
    public string? DeferIfBlocked(INode node)
    {
        var obstacles = ObstaclesOf(node) & (StartObstacles.NoQuorum | StartObstacles.FormerQuorum);
        if (obstacles == StartObstacles.None)
        {
            return null;
        }

        var reason = obstacles.HasFlag(StartObstacles.FormerQuorum)
            ? "voters of the old quorum run with their old files"
            : "it can reach no quorum";
        _deferred[node] = true;
        recorder.Record(new StartDeferred(node.Name, reason) { At = recorder.Now });
        return $"its process runs; {reason}, so the step doesn't wait for it";
    }

    /// <summary>Takes note of a node that nothing is in the way of, but that its step doesn't wait for.</summary>
    public void NoteUnawaited(INode node)
    {
        _unawaited[node] = true;
        recorder.Record(new StartDeferred(node.Name, "its step has wait: nothing") { At = recorder.Now, Asked = true });
    }

    public void NoteStart(INode node) => _givenUp.TryRemove(node.Name, out _);

    public void NoteReady(INode node)
    {
        NoteStart(node);
        var (wasDeferred, wasUnawaited) = (_deferred.TryRemove(node, out _), _unawaited.TryRemove(node, out _));
        if (wasDeferred || wasUnawaited)
        {
            recorder.Record(new StartCompleted(node.Name) { At = recorder.Now });
        }
    }

    /// <summary>Takes note that other nodes can't count on one until it is started again.</summary>
    public void GiveUp(INode node) => _givenUp[node.Name] = true;

    /// <summary>Whether the time has come to wait for a deferred node. A slow disk would only excuse it.</summary>
    public bool IsDue(INode node) => !_givenUp.ContainsKey(node.Name)
        && !states[node.Name].HasFlag(NodeState.DiskSlow)
        && ObstaclesOf(node) == StartObstacles.None;
}
