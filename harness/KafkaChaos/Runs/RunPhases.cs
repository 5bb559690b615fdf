using System.Collections.Immutable;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Observing;
using KafkaChaos.Probing;
using KafkaChaos.Workloads;

namespace KafkaChaos.Runs;

/// <summary>What happens between the launch of the containers and the end of the final read.</summary>
internal sealed class RunPhases(RunPlan plan, ICluster cluster, Recorder recorder, RunFolder folder)
{
    // Longer than brokers take to tell each other who is in sync.
    private static readonly TimeSpan Steady = TimeSpan.FromSeconds(1);

    private readonly Scenario scenario = plan.Scenario;

    private readonly ClusterState _state = new();

    /// <summary>As of <see cref="RunOptions"/>.</summary>
    public IReadOnlyDictionary<string, string> LogLevels { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <exception cref="FaultException">A step could not be carried out.</exception>
    /// <exception cref="WaitException">The load never came to run.</exception>
    /// <exception cref="EnvironmentException">A node does not serve.</exception>
    public async Task FollowAsync(CancellationToken token)
    {
        recorder.Recorded += _state.Add;
        recorder.Acknowledged += _state.Add;
        await using var metadata = ClusterMetadata.Of(cluster);
        await using var probe = ProbeOf(metadata);
        await using var ensemble = EnsembleLoadOf();
        using var background = CancellationTokenSource.CreateLinkedTokenSource(token);
        var readiness = new Readiness(cluster, metadata);
        var states = new NodeStates();
        var starter = new SupervisedStart(cluster, readiness, states, recorder) { BringsToDisk = plan.Read.Scenario!.Steps.Any(step => step.Fault == Fault.PowerOff) };
        if (cluster.Distances is { } apart)
        {
            await KeepApartAsync(apart, token);
        }

        using var topics = plan.IsWatched ? new TopicWatch(cluster, recorder) : null;
        var restarts = topics is not null && plan.Scenario.Steps.Count == 0 ? RestartWatchOf(topics) : null;
        var followingTopics = topics?.RunAsync(background.Token) ?? Task.CompletedTask;
        var watching = new ClusterWatch(cluster, metadata, recorder).RunAsync(background.Token);
        var sampling = Task.WhenAll(followingTopics, restarts?.RunAsync(background.Token) ?? Task.CompletedTask, new LagSampler(recorder).RunAsync(background.Token), new PressureSampler(recorder).RunAsync(background.Token), new UsageSampler(cluster, recorder).RunAsync(background.Token), cluster.Distances is { } distances ? new DistanceSampler(distances, recorder).RunAsync(background.Token) : Task.CompletedTask);
        try
        {
            await ReadyAsync(readiness, starter, token);
            await BrokerLoggers.SetAsync(cluster.Brokers.Select(broker => (broker.Name, broker.Node.Id, broker.Endpoint)), cluster.Access.Security, LogLevels, token);
            await (topics?.WaitForBaselineAsync(Deadlines.Ensemble(cluster), token) ?? Task.CompletedTask);
            using var clients = new ClientLoad(scenario, cluster, _state, recorder, folder.Logs);
            using var service = scenario.Service is null ? null : new ServiceLoad(scenario, cluster, recorder, folder.Logs);
            IWorkload?[] workloads = [new QuorumLoad(probe, ensemble), clients, service, new DiskUse(new(cluster, recorder))];
            await new WorkloadSet([.. workloads.OfType<IWorkload>()], recorder).RunAsync(BreakAndRecoverAsync, token);

            async Task BreakAndRecoverAsync()
            {
                var recovery = new InSyncRecovery(_state, scenario.Topology)
                {
                    Steady = cluster.IsSupervised ? Steady : TimeSpan.Zero,
                    Now = () => recorder.Now,
                };
                var conditions = new Conditions(cluster, readiness, _state, scenario.Load, clients.CanWrite);
                var nemesis = NemesisOf(new Faults(cluster, starter, states, recorder), conditions, metadata, probe, clients, service);
                await TakeStepsAsync(new(cluster.Access, nemesis, folder, clients.TriedAsync), conditions, token);
                recorder.Record(new PhaseBegan(Phase.Recovering) { At = recorder.Now });
                await recorder.RecordIfTimedOutAsync(RecoverAsync(readiness, recovery, restarts, topics, token));
            }
        }
        finally
        {
            await background.CancelAsync();
            // What broke the run is thrown, not what broke in the background because of it.
            await Task.WhenAll(watching, sampling).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            recorder.Recorded -= _state.Add;
            recorder.Acknowledged -= _state.Add;
        }

        await Task.WhenAll(watching, sampling);
    }

    private RestartWatch RestartWatchOf(TopicWatch topics) => new(cluster.Topology, recorder)
    {
        HasReplicas = broker => topics.HasReplicasOn(broker)
            || _state.Assignments.Count == 0
            || _state.Assignments.Values.Any(assignment => assignment.Replicas.Contains(broker)),
    };

    // Where a machine cannot delay packets, all else can still be seen, and a check says that this was missing.
    private static async Task KeepApartAsync(IDistances distances, CancellationToken token)
    {
        try
        {
            await distances.KeepAsync(token);
        }
        catch (EnvironmentException)
        {
        }
    }

    // A team's own ensemble is not ours to fill or to read.
    private EnsembleLoad? EnsembleLoadOf() => cluster.Ensemble.Any() && cluster.HasProbe && !plan.IsWatched
        ? new EnsembleLoad(cluster, scenario.Locks, Deadlines.Ensemble(cluster), recorder)
        : null;

    private IQuorumProbe ProbeOf(IMetadata metadata)
    {
        var interval = TimeSpan.FromSeconds(1 / (scenario.Load?.ProbeRate ?? IQuorumProbe.Rate));
        return metadata switch
        {
            _ when !cluster.HasProbe => new NoProbe(),
            KRaftMetadata kraft => OfControllers(kraft),
            MigratingMetadata migrating => new MigratingProbe(OfZooKeeper(), OfControllers(migrating.Controllers)),
            _ => OfZooKeeper(),
        };

        MetadataProbe OfControllers(KRaftMetadata kraft) => new(cluster, kraft, Deadlines.Ensemble(cluster), interval, recorder);

        QuorumProbes OfZooKeeper() => new(cluster, ClusterMetadata.SessionOf(cluster), Deadlines.Ensemble(cluster), interval, recorder);
    }

    private MigrationMeans? MeansOf(IMetadata metadata, IQuorumProbe probe)
    {
        if (metadata is not MigratingMetadata migrating)
        {
            return null;
        }

        var hang = new HangDiagnosis(() => SoFar().Expect.RecoveredWithin!.Value, () => StuckLeader.WithKnownHang(SoFar()));
        return new(migrating, MoveAsync, hang);

        Trial SoFar() => Trials.Prepare(scenario, recorder.Snapshot()).Trial;

        Task MoveAsync(MetadataMode mode, CancellationToken token) =>
            ((MigratingProbe)probe).MoveAsync(mode, () => migrating.MoveAsync(mode, recorder, token), token);
    }

    private async Task ReadyAsync(Readiness readiness, SupervisedStart starter, CancellationToken token)
    {
        await starter.LaunchedAsync(token);
        if (cluster.Members.Any())
        {
            await Wait.UntilAsync("one member to lead and the others to be in step", Deadlines.Ensemble(cluster), readiness.LookAtMembersAsync, token);
        }

        recorder.Record(new ClusterDescribed(
            cluster.AllNodes.ToDictionary(node => node.Name, node => node.Software),
            cluster.ZooKeeperSettings,
            cluster.KafkaSettings,
            Clients.Bounding(scenario.Load))
        { At = recorder.Now });
        if (scenario.Topology.Topics.Count > 0)
        {
            // Before the topics: who learns of them then knows the rights, too.
            await LoadRights.GrantAsync(cluster, scenario.Load);
            await new TopicSetup(cluster).RunAsync();
            await Wait.UntilAsync("every partition to have all its replicas in sync", Deadlines.Topics(cluster), _ => Task.FromResult(new InSyncRecovery(_state, scenario.Topology).Look()), token);
            await new TopicPrefill(cluster, recorder).RunAsync(scenario.Load, token);
        }
    }

    private Nemesis NemesisOf(
        Faults faults, Conditions conditions, IMetadata metadata, IQuorumProbe probe, ClientLoad clients, ServiceLoad? service)
    {
        var targets = new TargetResolver(cluster, metadata, scenario.Seed)
        {
            States = faults.States,
            Aim = target => ServiceTargets.Resolve(target, scenario, recorder.Snapshot()),
        };
        return new Nemesis(targets, conditions.LookAsync, faults, RecoveryTimeout, VacancyTimeout, recorder, TimeProvider.System)
        {
            Ready = clients.TriedAsync,
            Migration = MeansOf(metadata, probe),
            Membership = new(metadata, [MetadataProbe.Topic]),
            Observed = (step, target) => new Targets(Trials.Prepare(scenario, recorder.Snapshot()).Trial, step, recorder.Now).Of(target),
            IsSeenUp = _state.IsUp,
            Service = (scenario.Service?.Steps ?? [], (step, token) => service!.TakeAsync(step, token)),
        };

        TimeSpan RecoveryTimeout() => Deadlines.Recovery(scenario, cluster, recorder.Snapshot());

        TimeSpan VacancyTimeout() => Deadlines.Vacancy(scenario, recorder.Snapshot());
    }

    private async Task TakeStepsAsync(RunStage stage, Conditions conditions, CancellationToken token)
    {
        recorder.Recorded += conditions.Add;
        recorder.Acknowledged += conditions.Add;
        await plan.TakeAndUndoAsync(stage, token);
        recorder.Recorded -= conditions.Add;
        recorder.Acknowledged -= conditions.Add;
    }

    /// <summary>Partitions from which acknowledgements are due and that have no more than before.</summary>
    private List<string> SilentSince(Dictionary<(string Topic, int Partition), long> before) =>
        [.. _state.Partitions.Keys.Where(one => !InternalTopics.Contains(one.Topic))
            .Where(one => (scenario.Load?.Acknowledges(one.Topic) ?? false) && _state.AcknowledgedIn(one.Topic, one.Partition) <= before.GetValueOrDefault(one)).Select(one => $"{one.Topic}/{one.Partition}")];

    private async Task RecoverAsync(Readiness readiness, InSyncRecovery recovery, RestartWatch? restarts, TopicWatch? topics, CancellationToken token)
    {
        // A producer that gave up has a new client, and the probe must find a server. Both must show that they can write.
        var written = _state.Written;
        var before = _state.Partitions.Keys.ToDictionary(key => key, key => _state.AcknowledgedIn(key.Topic, key.Partition));
        var timeout = Deadlines.Recovery(scenario, cluster, recorder.Snapshot());
        if (plan.HasGivenUp())
        {
            timeout = Deadlines.RestOfRecovery(timeout, recorder.Snapshot(), recorder.Now);
        }

        await Wait.UntilAsync("the cluster to be healthy and to accept writes again", timeout, PollAsync, token);
        await (topics?.FinishAsync(timeout, token) ?? Task.CompletedTask);

        async Task<Look> PollAsync(CancellationToken cancelled)
        {
            var voters = cluster.Members.Any() ? await readiness.LookAtMembersAsync(cancelled) : new Look(true, "");
            Look[] conditions =
            [
                voters,
                recovery.Look(),

                // The checks only see what the pollers have recorded, and those may still wait for an answer.
                Conditions.Observed(_state, cluster),
                new(!cluster.HasProbe || _state.Written > written, "no quorum write succeeded"),
                .. SilentSince(before).Select(partition => new Look(false, $"{partition} acknowledged nothing")),
                .. (restarts?.Away ?? []).Select(broker => new Look(false, $"{broker} is away")),
            ];
            var unmet = conditions.Where(condition => !condition.Holds).Select(condition => condition.Seen).ToList();
            return new Look(unmet.Count == 0, string.Join("; ", unmet));
        }
    }
}
