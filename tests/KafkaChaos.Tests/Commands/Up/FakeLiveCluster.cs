using System.Collections.Concurrent;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;

namespace KafkaChaos.Tests.Commands;

/// <summary>A cluster of <c>up</c> without containers. Its steps are validated and recorded, and take effect at once.</summary>
internal sealed class FakeLiveCluster : ILiveCluster, IAsyncDisposable
{
    public const string LoadTopic = "kafkachaos-load";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("kafkachaos-live-");
    private readonly Lock _lock = new();
    private readonly ClusterState _state = new();
    private readonly NodeStates _states = new();
    private readonly StepLog _log;
    private readonly KafkaChaos.Planning.StepTargets _targets;
    private long _sequence;

    /// <param name="topology">The name of a built-in one, or the text of a file.</param>
    public FakeLiveCluster(string topology)
    {
        var draft = UpScenario.Draft(Layout.Read(Open(topology), out _)!, []);
        (_log, Scenario) = (new(draft), draft.With([]).Required);
        _targets = new(Scenario.Topology);
        Recorder = new(Path.Combine(_folder.FullName, "history.jsonl"));
        Recorder.Recorded += _state.Add;
        Recorder.Recorded += _log.Follow;
        var brokers = Scenario.Topology.Brokers.Select(broker => broker.Id).ToList();
        brokers.ForEach(broker => Recorder.Record(new BrokerRegistration(broker, default, true, 1) { At = default }));
        Recorder.Record(new ControllerSeen(default, brokers[0], 1) { At = default });
        Recorder.Record(new MemberRole(Scenario.Topology.Members.First().Name, default, MemberMode.Leader, 1) { At = default });
        foreach (var (topic, partition) in Scenario.Topology.Topics.SelectMany(PartitionsOf))
        {
            int[] replicas = [.. Enumerable.Range(partition, 3).Select(place => brokers[place % brokers.Count])];
            Recorder.Record(new ReplicaAssignment(topic, partition, replicas) { At = default });
            Recorder.Record(new PartitionState(topic, partition, default, replicas[0], 0, replicas, 1) { At = default });
        }

        Recorder.Record(new PhaseBegan(Phase.Load) { At = Recorder.Now });
    }

    public Scenario Scenario { get; }

    public string LayoutName => "<b>layout";

    public Recorder Recorder { get; }

    /// <summary>The scenario after the last step; null before the first.</summary>
    public string? Saved { get; private set; }

    public bool IsEnding { get; set; }

    /// <summary>The steps, resets and counts that were asked for.</summary>
    public ConcurrentQueue<string> Calls { get; } = new();

    /// <summary>Takes the place of every step's effect.</summary>
    public StepAnswer? Refusal { get; set; }

    /// <summary>What a count finds lost.</summary>
    public long Lost { get; set; }

    /// <summary>The partitions of the user's own topics.</summary>
    public IReadOnlyList<KafkaChaos.Probing.BrokerPartition> Told { get; set; } = [];

    public Task<ClusterSnapshot> SnapshotAsync() =>
        Task.FromResult(ClusterSnapshot.Of(Scenario.Topology, _state, _log.Open, Told));

    public Task<StepAnswer> TakeAsync(YamlMap request)
    {
        Calls.Enqueue(YamlText.Of(request).Trim());
        lock (_lock)
        {
            return Task.FromResult(Refusal ?? Apply(_log.Read(request)));
        }
    }

    public Task<StepAnswer> WaitAsync(YamlMap request)
    {
        var (condition, within) = _log.ReadWait(request);
        Calls.Enqueue($"{condition.GetType().Name} {within}");
        return Task.FromResult(new StepAnswer(StepOutcome.Done));
    }

    public Task<StepAnswer> ResetAsync()
    {
        Calls.Enqueue("reset");
        lock (_lock)
        {
            foreach (var undo in FaultKind.Undos.Where(undo => _states.In(undo.Undoes).Count > 0))
            {
                Apply(_log.Read(undo.Fault, _states.In(undo.Undoes)));
            }
        }

        return Task.FromResult(new StepAnswer(StepOutcome.Done));
    }

    public async Task<StepAnswer> CountAsync() => await ResetAsync() with { Records = new(Recorder.Now, 1_200, Lost, 0, null) };

    /// <summary>Acknowledges a record on each partition of the load, and a write of the quorum.</summary>
    public void Write()
    {
        var now = Recorder.Now;
        var written = Scenario.Topology.Topics.Where(topic => Scenario.Load!.Uses(topic.Name));
        foreach (var (topic, partition) in written.SelectMany(PartitionsOf))
        {
            Recorder.Record(
                new SendOperation("kafkachaos", topic, partition, _sequence, now, now, Outcome.Ok, _sequence, null) { At = now });
        }

        Recorder.Record(new QuorumWrite(_sequence++, now, Outcome.Ok, null, null) { At = now });
    }

    /// <summary>Writes five times a second while no node is down.</summary>
    public async Task WriteAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        while (!stop.IsCancellationRequested && await timer.WaitForNextTickAsync(CancellationToken.None))
        {
            if (_states.In(NodeState.Down).Count == 0)
            {
                Write();
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Recorder.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    private static IEnumerable<(string Topic, int Partition)> PartitionsOf(TopicLayout topic) =>
        Enumerable.Range(0, topic.Partitions).Select(partition => (topic.Name, partition));

    private static SourceFile Open(string topology) =>
        topology.Contains(':', StringComparison.Ordinal) ? new("topology.yaml", topology) : BuiltInScenarios.OpenTopology(topology);

    private StepAnswer Apply(ValidStep next)
    {
        var (index, fault, now) = (_log.Count, next.Step.Fault, Recorder.Now);
        List<string> nodes = [.. _targets.Take(next.Step)[0].Select(node => node.Name)];
        Saved = _log.Add(next, nodes, TimeSpan.Zero).Text;
        var from = fault == Fault.Isolate ? (next.Step.Options as FaultOptions.Isolation)?.Each ?? FaultOptions.Isolation.Every : null;
        Recorder.Record(new FaultRequested(index, fault, nodes, "", "") { At = now, From = from });
        foreach (var node in nodes)
        {
            _states.Take(fault, node, cut: from?.Count == FaultOptions.Isolation.Every.Count);
            Recorder.Record(new FaultApplied(index, fault, node, now, now, now, "") { At = now });
        }

        return new(StepOutcome.Done) { Nodes = nodes };
    }
}
