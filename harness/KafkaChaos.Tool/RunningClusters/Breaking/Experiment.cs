using KafkaChaos.Clusters;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>A run that breaks a cluster that somebody else runs. Until <see cref="ExecuteAsync"/>, it only asks.</summary>
internal sealed class Experiment : IDisposable
{
    private readonly ReadResult _read;
    private readonly ClusterAccess _access;
    private readonly RunningOptions _running;
    private readonly DamagePlan _plan;
    private readonly TopicsAtRisk _risk;
    private readonly string? _quorum;

    private Experiment(ReadResult read, ClusterAccess access, RunningOptions running, DamagePlan plan, TopicsAtRisk risk, int zooKeepers) =>
        (_read, _access, _running, _plan, _risk, _quorum) = (read, access, running, plan, risk, plan.LostQuorum(zooKeepers));

    /// <summary>All that whoever agrees to it has to know, in lines.</summary>
    public string Warning
    {
        get
        {
            var breaking = _running.Breaking!;
            string[] lines =
            [
                $"This breaks nodes of the running cluster at {_access.Bootstrap}:",
                .. _plan.Steps.Select((step, place) => $"  {place + 1}. {step}"),
                $"by {breaking.Control.Means}. {breaking.Rules.Limit}",
                $"Only these nodes are touched: {string.Join(", ", breaking.Nodes.Select(node => $"{node} in zone {_read.Required.Topology.NodeNamed(node.Name).Zone}"))}.",
                .. _quorum is null ? [] : new[] { _quorum },
                .. Cautions,
                .. Meanwhile(_risk.Offline, "nobody can read or write"),
                .. Meanwhile(_risk.Unwritable, "nobody can write with acks=all to"),
                "KafkaChaos heals what it broke, also after Ctrl-C.",
            ];
            return string.Join('\n', lines);
        }
    }

    private IReadOnlyList<string> Cautions { get; init; } = [];

    /// <param name="read">A scenario with a running cluster.</param>
    /// <param name="path">Its file.</param>
    /// <param name="token">Ends the questions.</param>
    /// <exception cref="ScenarioException">A step must not be taken, or doesn't fit the cluster.</exception>
    /// <exception cref="EnvironmentException">The cluster doesn't answer or isn't healthy, or a node can't be found.</exception>
    public static async Task<Experiment> PrepareAsync(ReadResult read, string path, CancellationToken token)
    {
        var cluster = read.Running!;
        var access = cluster.Access(path, Environment.GetEnvironmentVariable);
        var told = await OthersOf(access, path).AskAloneAsync(() => Watch.AskAsync(access, token, ofTopics: true), token);
        ClusterHealth.Require(told, access.Bootstrap);
        await ClusterHealth.RequireEnsembleAsync(cluster, token);
        await ZooKeeperAddress.RequireAsync(access.ZooKeeper, told, path, token);

        // No other run has the topic, whoever else uses this cluster.
        var run = Guid.NewGuid().ToString("N")[..8];
        var ids = BrokenScenario.IdsOf(cluster, told, path);
        var final = BrokenScenario.Of(read, told, ids, $"{RunningPlatform.TopicPrefix}{run}");
        var control = await NodeControls.ConnectAsync(cluster, token);
        try
        {
            var topology = final.Required.Topology;
            var controlled = from node in cluster.Nodes
                             let known = topology.NodeNamed(node.Name)
                             select Controlled(node, known.Kind, known.Id);
            var breaking = new Breaking(control, [.. controlled], cluster.AtOnce) { ClusterId = told.Id };
            var plan = DamagePlan.Of(final.Required, breaking.Rules);
            if (plan.Objections.Count > 0)
            {
                throw new ScenarioException([.. plan.Objections.Select(why => new Problem(path, 0, 0, RootReader.StepsKey, why, null, []))]);
            }

            var endpoints = topology.Nodes.ToDictionary(node => node.Name, node => node.IsBroker
                ? Watch.EndpointOf(told, node.Id)
                : cluster.ZooKeeperOf(cluster.Nodes.Single(one => one.Name == node.Name))!);
            foreach (var server in breaking.Nodes.Where(node => node.Kind == NodeKind.ZooKeeper))
            {
                // A list of addresses leads to the right ensemble even if one of them belongs to another.
                await ZooKeeperAddress.RequireAsync(endpoints[server.Name] + MemberLists.PathOf(access.ZooKeeper), told, path, token);
            }

            await control.FindAsync(breaking.Nodes, token);
            var located = breaking.Nodes.Select(node => node with { Endpoint = endpoints[node.Name] }).ToList();
            await control.IdentifyAsync(located, new(told.Id, null), token);
            if (plan.Isolated.Count > 0)
            {
                await control.Network!.PrepareAsync([.. breaking.Nodes.Where(node => plan.Isolated.Contains(node.Name))], token);
            }

            await control.PreparePauseAsync([.. breaking.Nodes.Where(node => plan.Paused.Contains(node.Name))], token);
            var down = plan.Down.Select(nodes => (IReadOnlySet<int>)nodes.Where(node => node.IsBroker).Select(node => node.Id).ToHashSet()).ToList();
            var admin = new ClusterAdmin(access, topology.Brokers.Select(broker => endpoints[broker.Name]));
            return new(final, access, new(run, access, endpoints, new(admin, path, read.Text)) { Breaking = breaking }, plan, TopicsAtRisk.Of(told.Topics, down), cluster.ZooKeeper.Count)
            {
                Cautions = [.. control.Cautions, .. LayoutWarnings.Of(told, topology.Brokers, down)],
            };
        }
        catch
        {
            control.Dispose();
            throw;
        }
    }

    /// <summary>To be called once somebody has agreed to the <see cref="Warning"/>.</summary>
    /// <exception cref="EnvironmentException">The cluster isn't healthy any more, or doesn't serve the run.</exception>
    public async Task<RunResult> ExecuteAsync(
        string runs, string command, IReadOnlyList<string> watcher, IProgressView view, CancellationToken token)
    {
        // It may have taken a while to agree.
        var told = await OthersOf(_access, _running.Safeguards.File).AskAloneAsync(() => Watch.AskAsync(_access, token), token);
        ClusterHealth.Require(told, _access.Bootstrap);
        var running = _running with { Safeguards = _running.Safeguards with { Watcher = watcher } };
        var scenario = _read.Required;
        var options = new RunOptions(runs, null, false, false, null) { Command = command };
        var plan = OutsideObserver.Attach(RunPlan.Of(_read, scenario), running, view.Say);
        return await Run.ExecuteAsync(plan, options, view, token);
    }

    public void Dispose() => _running.Breaking!.Control.Dispose();

    internal static ControlledNode Controlled(BreakableNode node, NodeKind kind, int id) =>
        new(node.Name, kind, id, node.Host, node.Service ?? (kind == NodeKind.Kafka ? "kafka" : "zookeeper"));

    private static OtherRuns OthersOf(ClusterAccess access, string path) => new(new ClusterAdmin(access, []), access.Bootstrap, path);

    private static IEnumerable<string> Meanwhile(IReadOnlyList<string> partitions, string what) =>
        partitions.Count == 0 ? [] : [$"Meanwhile, {what} {(partitions.Count == 1 ? "this partition" : $"these {partitions.Count} partitions")}: {Names.Some(partitions)}"];
}
