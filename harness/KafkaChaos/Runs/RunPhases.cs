using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Observing;
using KafkaChaos.Probing;
using KafkaChaos.Workloads;

namespace KafkaChaos.Runs;

/// <summary>What a run does with a cluster that was launched.</summary>
/// <remarks>
/// <list type="number">
/// <item>Observe it from now on (<see cref="RunObservers"/>).</item>
/// <item>Wait until every node is ready.</item>
/// <item>Create the topics. Extensions add their own data.</item>
/// <item>Warm the clients up, and begin the load (<see cref="WorkloadSet"/>).</item>
/// <item>Take the steps, and undo the faults that they leave (<see cref="IStepSource"/>).</item>
/// <item>Wait for the recovery (<see cref="RecoveryWait"/>).</item>
/// <item>End the load, and read every record back.</item>
/// </list>
/// </remarks>
internal sealed class RunPhases(RunPlan plan, RunOptions options, ICluster cluster, Recorder recorder, RunFolder folder)
{
    private readonly Scenario _scenario = plan.Scenario;

    public required NodeLogs Logs { get; init; }

    public required RunExtensions Extensions { get; init; }

    /// <exception cref="FaultException">A step could not be carried out.</exception>
    /// <exception cref="WaitException">The load never began.</exception>
    /// <exception cref="EnvironmentException">A node doesn't get ready.</exception>
    public async Task RunAsync(CancellationToken token)
    {
        await using var observers = new RunObservers(plan, cluster, recorder);
        await using var probe = CreateQuorumProbe(observers.Metadata);
        await using var ensemble = CreateEnsembleLoad();
        var faults = CreateFaults(observers.Readiness);
        await ApplyDistancesAsync(token);

        // 1. Observe.
        await observers.ObserveDuringAsync(PrepareAndLoadAsync, token);

        async Task PrepareAndLoadAsync(CancellationToken token)
        {
            // 2. Wait until ready.
            await WaitForNodesAsync(faults.Starter, observers.Readiness, token);

            // 3. Create the topics.
            await CreateTopicsAsync(observers.State, token);
            await SetLogLevelsAsync(token);
            await (observers.Further?.WaitForBaselineAsync(token) ?? Task.CompletedTask);

            // 4. and 7. The load surrounds the steps and the recovery.
            using var clients = new ClientLoad(_scenario, cluster, observers.State, recorder, folder.Logs);
            var further = Extensions.SelectMany(extension => extension.Workloads).Concat(CreateReleaseWorkloads());
            IWorkload[] workloads = [new QuorumLoad(probe, ensemble), clients, .. further, new DiskUse(new(cluster, recorder))];
            var load = new WorkloadSet(workloads, recorder);
            var nemeses = new NemesisFactory(_scenario, observers, faults, probe, clients);
            await load.RunAsync(() => BreakAndRecoverAsync(observers, nemeses, clients, token), token);
        }
    }

    private async Task BreakAndRecoverAsync(
        RunObservers observers, NemesisFactory nemeses, ClientLoad clients, CancellationToken token)
    {
        var recovery = new RecoveryWait(_scenario, observers);

        // 5. Take the steps.
        bool IsAwaited(ProducerLoad producer) => clients.CanWrite(producer) && !_scenario.Expect.IsOfTeam(producer.Name);
        var conditions = new Conditions(cluster, observers.Readiness, observers.State, _scenario.Load, IsAwaited)
        {
            LookAtOutcome = new OutcomeWatch(_scenario, recorder).Poll,
        };
        var nemesis = nemeses.Create(conditions, Extensions);
        var stage = new RunStage(observers, nemesis, folder, clients.TriedAsync) { Logs = Logs };
        foreach (var extension in Extensions)
        {
            extension.BeginSteps(stage);
        }

        recorder.Recorded += conditions.Add;
        recorder.Acknowledged += conditions.Add;
        await plan.TakeAndUndoAsync(stage, token);
        recorder.Recorded -= conditions.Add;
        recorder.Acknowledged -= conditions.Add;

        // 6. Wait for the recovery.
        recorder.Record(new PhaseBegan(Phase.Recovering) { At = recorder.Now });
        await recorder.RecordIfTimedOutAsync(recovery.WaitAsync(plan.Steps.HasGivenUp, token));
    }

    // Where a machine can't delay packets, all else can still be seen, and a check says that this was missing.
    private async Task ApplyDistancesAsync(CancellationToken token)
    {
        try
        {
            await (cluster.Distances?.KeepAsync(token) ?? Task.CompletedTask);
        }
        catch (EnvironmentException)
        {
        }
    }

    private async Task WaitForNodesAsync(SupervisedStart starter, Readiness readiness, CancellationToken token)
    {
        await starter.LaunchedAsync(token);
        if (cluster.Members.Any())
        {
            const string Condition = "one member to lead and the others to be in step";
            await Wait.UntilAsync(Condition, Deadlines.Ensemble(cluster), readiness.LookAtMembersAsync, token);
        }

        var software = cluster.AllNodes.ToDictionary(node => node.Name, node => node.Software);
        var clientSettings = Clients.Bounding(_scenario.Load);
        recorder.Record(
            new ClusterDescribed(software, cluster.ZooKeeperSettings, cluster.KafkaSettings, clientSettings) { At = recorder.Now });
    }

    private async Task CreateTopicsAsync(ClusterState state, CancellationToken token)
    {
        if (_scenario.Topology.Topics.Count == 0)
        {
            await Extensions.EachAsync(extension => extension.SeedAsync(token));
            return;
        }

        // Users and ACLs come first, so every broker that sees a topic also has them.
        await ScramUsers.CreateAsync(cluster);
        await LoadRights.GrantAsync(cluster, _scenario.Load);
        await new TopicSetup(cluster).RunAsync();
        await Extensions.EachAsync(extension => extension.SeedAsync(token));
        await Wait.UntilAsync(
            "every partition to have all its replicas in sync",
            Deadlines.Topics(cluster),
            _ => Task.FromResult(new InSyncRecovery(state, _scenario.Topology).Look()),
            token);
        await new TopicPrefill(cluster, recorder).RunAsync(_scenario.Load, token);
    }

    private Task SetLogLevelsAsync(CancellationToken token)
    {
        var brokers = cluster.Brokers.Select(broker => (broker.Name, broker.Node.Id, broker.Endpoint));
        return BrokerLoggers.SetAsync(brokers, cluster.Access.Security, options.LogLevels, token);
    }

    private Faults CreateFaults(Readiness readiness)
    {
        var states = new NodeStates();
        var mayLosePower = plan.Read.Required.Steps.Any(step => step.Fault == Fault.PowerOff);
        var starter = new SupervisedStart(cluster, readiness, states, recorder)
        {
            BringsToDisk = mayLosePower,
            Exited = _scenario.IsUnsupervised ? new(cluster, states, recorder) : null,
        };
        return new Faults(cluster, starter, states, recorder);
    }

    // A team's own ensemble is not ours to fill or to read.
    private EnsembleLoad? CreateEnsembleLoad() => cluster.Ensemble.Any() && cluster.HasProbe && !plan.IsWatched
        ? new EnsembleLoad(cluster, _scenario, Deadlines.Ensemble(cluster), recorder)
        : null;

    private IEnumerable<IWorkload> CreateReleaseWorkloads()
    {
        if (_scenario.TestsCoordinators)
        {
            var topic = _scenario.Topology.Topics[0].Name;
            yield return new IdleOffsets(cluster.Access, topic, Deadlines.Topics(cluster), recorder);
        }

        if (_scenario.ExpiringTopics is { Count: > 0 } expiring)
        {
            yield return new ExpiringRecords(cluster.Access, expiring);
        }
    }

    private IQuorumProbe CreateQuorumProbe(IMetadata metadata)
    {
        var interval = TimeSpan.FromSeconds(1 / (_scenario.Load?.ProbeRate ?? IQuorumProbe.Rate));
        return metadata switch
        {
            _ when !cluster.HasProbe => new NoProbe(),
            KRaftMetadata kraft => OfControllers(kraft),
            MigratingMetadata migrating => new MigratingProbe(OfZooKeeper(), OfControllers(migrating.Controllers)),
            _ => OfZooKeeper(),
        };

        MetadataProbe OfControllers(KRaftMetadata kraft) =>
            new(cluster, kraft, Deadlines.Ensemble(cluster), interval, recorder) { KeepsList = _scenario.TestsRelease };

        QuorumProbes OfZooKeeper() =>
            new(cluster, ClusterMetadata.SessionOf(cluster), Deadlines.Ensemble(cluster), interval, recorder);
    }
}
