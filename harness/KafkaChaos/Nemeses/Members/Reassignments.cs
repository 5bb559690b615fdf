using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Nemeses;

/// <summary>Moves replicas with <c>kafka-reassign-partitions</c>, to where a runbook would put them.</summary>
internal sealed class Reassignments(MemberWork work)
{
    private const string File = $"{NodeConfiguration.Folder}/reassignment.json";

    private readonly Dictionary<string, int> _minInSync =
        work.Cluster.Topology.Topics.ToDictionary(topic => topic.Name, topic => topic.MinInsyncReplicas);

    // Of a step that did not wait for its end.
    private MovedReplicas? _underWay;

    /// <param name="step">Of which it is a part.</param>
    /// <param name="brokers">They are to hold all replicas.</param>
    /// <param name="how">The step's options.</param>
    public async Task ApplyAsync(MemberStep step, IReadOnlyList<INode> brokers, FaultOptions.Reassignment how)
    {
        var plan = _underWay ?? Plan(await ReadLayoutAsync(step), brokers, how.Topics);
        await FollowAsync(step, plan, how);
    }

    private async Task FollowAsync(MemberStep step, MovedReplicas plan, FaultOptions.Reassignment how)
    {
        var isNew = _underWay is null;
        if (isNew)
        {
            await SetMinInSyncAsync(step, plan.MinInSyncChanges.Where(change => change.To < change.From));
        }

        _underWay = how.Waits ? null : plan;
        await BeginAsync(step, plan.Moves, how.Throttle, isNew);
        if (how.Waits)
        {
            await FinishAsync(step, plan);
            await SetMinInSyncAsync(step, plan.MinInSyncChanges.Where(change => change.To > change.From));
        }
    }

    /// <summary>Moves whatever replicas the leaving brokers have, and nothing if they have none.</summary>
    public async Task DrainAsync(MemberStep step, IReadOnlyList<INode> leaving, IReadOnlyList<INode> staying)
    {
        var layout = await ReadLayoutAsync(step);
        var holders = layout.Topics.Concat(layout.OwnTopics).SelectMany(topic => topic.Placement!).SelectMany(row => row);
        if (holders.Intersect(leaving.Select(broker => broker.Name)).Any())
        {
            var how = new FaultOptions.Reassignment([], FaultOptions.Reassignment.UsualThrottle, Waits: true);
            await FollowAsync(step, Plan(layout, staying, how.Topics), how);
        }
    }

    /// <summary>Begins to move the run's own topics off brokers. No team's runbook knows of them.</summary>
    public async Task MoveOwnTopicsAsync(MemberStep step, IReadOnlyList<INode> leaving)
    {
        var layout = await ReadLayoutAsync(step);
        var staying = layout.Brokers.Where(broker => leaving.All(node => node.Name != broker.Name)).ToList();
        List<PartitionMove> moves =
        [
            .. from topic in layout.OwnTopics
               from row in topic.Placement!.Index()
               where work.OwnTopics.Contains(topic.Name) && leaving.Any(node => row.Item.Contains(node.Name))
               select new PartitionMove(topic.Name, row.Index, [], [.. staying.Take(row.Item.Count)]),
        ];
        if (moves.Count > 0)
        {
            await RunAsync(step, moves, ["--execute"]);
        }
    }

    /// <summary>Records how a runbook has laid topics out. Where it names no placement, that is read from the cluster.</summary>
    public async Task RecordAsync(MemberStep step, IReadOnlyList<TopicLayout> topics)
    {
        var seen = (await ReadLayoutAsync(step)).Topics.ToDictionary(topic => topic.Name, topic => topic.Placement);
        foreach (var topic in topics)
        {
            var placement = topic.Placement ?? seen[topic.Name];
            work.Recorder.Record(new TopicLaidOut(topic.Name, topic.MinInsyncReplicas, placement) { At = work.Recorder.Now });
        }
    }

    /// <summary>Lowers <c>min.insync.replicas</c> of every topic that has a higher one.</summary>
    public Task LowerMinInSyncAsync(MemberStep step, int value) =>
        SetMinInSyncAsync(
            step,
            [.. _minInSync.Where(topic => topic.Value > value).Select(topic => (topic.Key, topic.Value, value))]);

    /// <summary>Elects leaders. The tool fails if one partition can't have the one it asks for, which is no error here.</summary>
    /// <param name="step">Of which it is a part.</param>
    /// <param name="type">Preferred or unclean.</param>
    public Task ElectAsync(MemberStep step, string type)
    {
        var broker = work.AnyUp(work.Cluster.Brokers, "broker");
        return work.Tools.TryAsync(broker, ToolCall.Elect(broker.Endpoint, type), step.Token);
    }

    private static MovedReplicas Plan(Topology today, IReadOnlyList<INode> brokers, IReadOnlyList<TopicLayout> asked)
    {
        var wanted = today with
        {
            Nodes = [.. today.Nodes.Where(node => brokers.Any(broker => broker.Name == node.Name))],
            Topics = [.. asked.UnionBy(today.Topics.Select(topic => topic with { Placement = null }), topic => topic.Name)],
        };
        return new MovedReplicas(new MoveRequest(today, wanted), new MovedNodes(today, wanted));
    }

    /// <summary>The brokers, and where the replicas of all topics are by now.</summary>
    private async Task<Topology> ReadLayoutAsync(MemberStep step)
    {
        // A run's brokers have their own ids, whichever they have in the cluster that it stands for.
        var layout = work.Cluster.Layout;
        layout = layout with { Nodes = [.. layout.Brokers.Select(broker => broker with { ExistingId = broker.Id })] };
        var others = InternalTopics.Names.Concat(work.OwnTopics).Select(name => new TopicLayout(name, 0, 0, 1));
        await work.UntilAsync(step, "the metadata to tell where the replicas are", async token =>
        {
            var topics = await Task.WhenAll(layout.Topics.Select(topic => ReadAsync(topic, token)));
            var own = await Task.WhenAll(others.Select(topic => ReadAsync(topic, token)));
            var existing = own.Where(topic => topic.Partitions > 0).ToList();
            layout = layout with { Topics = topics, OwnTopics = existing, KnowsOwnTopics = true };
            return new(true, "");
        });
        return layout;
    }

    private async Task<TopicLayout> ReadAsync(TopicLayout topic, CancellationToken cancellationToken)
    {
        var assignment = await work.Metadata.AssignmentAsync(topic.Name, cancellationToken);
        List<IReadOnlyList<string>> rows =
            [.. assignment.OrderBy(row => row.Key)
                .Select(row => row.Value.Select(id => work.Cluster.Topology.Broker(id).Name).ToList())];
        return topic with
        {
            Partitions = rows.Count,
            Replication = rows.FirstOrDefault()?.Count ?? 0,
            MinInsyncReplicas = _minInSync.GetValueOrDefault(topic.Name, topic.MinInsyncReplicas),
            Placement = rows,
            Observers = [],
        };
    }

    private async Task BeginAsync(MemberStep step, IReadOnlyList<PartitionMove> moves, long throttle, bool isNew)
    {
        if (moves.Count == 0)
        {
            return;
        }

        // The tool sets the throttle on every broker that has a part, and would wait in vain for one that is down.
        string[] throttling = work.Cluster.Brokers.All(work.IsUp) ? ["--throttle", $"{throttle}"] : [];
        await RunAsync(step, moves, ["--execute", .. isNew ? [] : (string[])["--additional"], .. throttling]);
        var wait = NewWait();
        await work.UntilAsync(step, "the controller to begin the reassignment", token => wait.HasBegunAsync(moves, token));
    }

    private async Task FinishAsync(MemberStep step, MovedReplicas plan)
    {
        if (plan.Moves.Count == 0)
        {
            return;
        }

        await NewWait().UntilCompleteAsync(plan.Moves, step.Token);
        foreach (var topic in plan.After.Topics)
        {
            work.Recorder.Record(
                new TopicLaidOut(topic.Name, _minInSync[topic.Name], topic.Placement) { At = work.Recorder.Now });
        }

        // The tool asks a broker, which hears of the end a moment later. Only then does it remove the throttle.
        await work.UntilAsync(step, "kafka-reassign-partitions.sh to remove the throttle", async _ =>
        {
            var output = await RunAsync(step, plan.Moves, ["--verify"]);
            return new(output.Contains("Clearing", StringComparison.Ordinal), new ToolResult(true, output).Gist);
        });
        await ElectAsync(step, "preferred");
    }

    private ReassignmentWait NewWait() =>
        new(work.Metadata, broker => work.IsStopped(work.Cluster.Named(broker)), work.RecoveryTimeout);

    private async Task<string> RunAsync(MemberStep step, IReadOnlyList<PartitionMove> moves, IReadOnlyList<string> action)
    {
        var broker = work.AnyUp(work.Cluster.Brokers, "broker");
        await ApacheTools.WriteAsync(broker, File, ReassignmentFile.Of(moves, back: false), step.Token);
        return await work.Tools.RunAsync(broker, ToolCall.Reassign(broker.Endpoint, File, action), step.Token);
    }

    private async Task SetMinInSyncAsync(MemberStep step, IEnumerable<(string Topic, int From, int To)> changes)
    {
        foreach (var (topic, _, value) in changes)
        {
            var broker = work.AnyUp(work.Cluster.Brokers, "broker");
            await work.Tools.RunAsync(broker, ToolCall.SetMinInSync(broker.Endpoint, topic, value), step.Token);
            _minInSync[topic] = value;
            work.Recorder.Record(new TopicLaidOut(topic, value, null) { At = work.Recorder.Now });
        }
    }
}
