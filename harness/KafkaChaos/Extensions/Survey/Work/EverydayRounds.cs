using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Workloads;

namespace KafkaChaos.Extensions.Survey;

/// <summary>Does rounds of everyday work on the nodes that run, and records the answers.</summary>
internal sealed class EverydayRounds : IAsyncDisposable
{
    // A request to a healthy cluster takes a fraction of a second, and a group's first join three seconds.
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(30);

    private readonly Scenario _scenario;
    private readonly ICluster _cluster;
    private readonly Recorder _recorder;
    private readonly KafkaWork? _kafka;
    private readonly ZooKeeperWork? _zooKeeper;
    private int _number;

    public EverydayRounds(Scenario scenario, ICluster cluster, RunSetup setup)
    {
        (_scenario, _cluster, _recorder) = (scenario, cluster, setup.Recorder);
        _kafka = scenario.WorksWith(NodeKind.Kafka) ? new(cluster, launch => Java(launch, "kafka")) : null;
        _zooKeeper = scenario.WorksWith(NodeKind.ZooKeeper) ? new(cluster, launch => Java(launch, "zookeeper")) : null;

        JavaWork Java(ClientLaunch launch, string software) =>
            new(cluster.Clients!, launch, new ClientLog(setup.Folder.Logs, $"{Scenario.Worker}-{software}", _recorder.Secrets));
    }

    /// <param name="step">The index of the step in which or after which it runs.</param>
    /// <param name="occasion">Why it runs.</param>
    /// <param name="leaders">The controller and ZooKeeper's leader.</param>
    /// <param name="cancellationToken">Ends the round.</param>
    public async Task WorkAsync(int? step, WorkOccasion occasion, IEnumerable<INode> leaders, CancellationToken cancellationToken)
    {
        var taken = _scenario.Steps.Take((step + 1) ?? 0).ToList();
        var hasZooKeeper = ClusterSurveyed.Asks(SurveySubject.Znodes, taken);
        var migration = MigrationAfter(taken, occasion);
        var began = _recorder.Now;
        var leading = leaders.Select(node => node.Name).ToList();
        var running = await FindRunningAsync(cancellationToken);

        // A change reaches the brokers only after the controller's backlog for ZooKeeper.
        var timeout = migration == WorkMigration.DualWrite ? 2 * Deadlines.Topics(_cluster) : RequestTimeout;
        var all = new WorkPart([], "", timeout, cancellationToken);
        _number++;
        var servers = running.FindAll(node => hasZooKeeper && node.Node.Kind == NodeKind.ZooKeeper);
        await Task.WhenAll(
            _kafka?.WorkAsync(all, _number, running.FindAll(node => node.Node.IsBroker), migration) ?? Task.CompletedTask,
            _zooKeeper?.WorkAsync(all, _number, servers) ?? Task.CompletedTask);

        var answers = all.Answers.Select(answer => answer with { Text = ExitError.Excerpt(answer.Text, _cluster.Topology) })
            .DistinctBy(answer => answer with { Via = null })
            .OrderBy(answer => answer.Client, StringComparer.Ordinal)
            .ThenBy(answer => answer.Part, StringComparer.Ordinal);
        var software = running.ToDictionary(node => node.Name, node => node.Software);
        _recorder.Record(new WorkDone(step, occasion, began, software, leading, [.. answers]) { At = _recorder.Now });
    }

    public async ValueTask DisposeAsync()
    {
        await (_kafka?.DisposeAsync() ?? ValueTask.CompletedTask);
        await (_zooKeeper?.DisposeAsync() ?? ValueTask.CompletedTask);
    }

    private WorkMigration MigrationAfter(List<Step> taken, WorkOccasion occasion)
    {
        var isMixed = occasion == WorkOccasion.Mixed && taken[^1].Fault == Fault.Migrate;
        var stage = taken.Select(step => step.Options).OfType<FaultOptions.Migration>().LastOrDefault()?.To;
        return _cluster.Metadata == MetadataMode.ZooKeeper ? (isMixed ? WorkMigration.Beginning : WorkMigration.None)
            : stage is MigrationStage.Bridge or MigrationStage.KRaft || isMixed ? WorkMigration.DualWrite
            : WorkMigration.None;
    }

    /// <returns>By the time of their start. A new controller has no process until a migration starts it.</returns>
    private async Task<List<INode>> FindRunningAsync(CancellationToken cancellationToken)
    {
        var nodes = _cluster.Nodes.Where(node => !_cluster.LacksVote(node) || node.Node.IsBroker).ToList();
        var states = await Task.WhenAll(nodes.Select(node => node.StateAsync(cancellationToken)));
        return [.. from node in nodes.Zip(states) where node.Second.Running orderby node.Second.Started select node.First];
    }
}
