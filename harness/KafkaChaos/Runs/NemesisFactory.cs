using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Probing;
using KafkaChaos.Workloads;

namespace KafkaChaos.Runs;

/// <summary>Connects a <see cref="Nemesis"/> to what its module may not know: the run's load, and the checks' view of it.</summary>
internal sealed class NemesisFactory(
    Scenario scenario, RunObservers observers, Faults faults, IQuorumProbe probe, ClientLoad clients)
{
    private readonly Recorder _recorder = observers.Recorder;

    public Nemesis Create(Conditions conditions, IReadOnlyList<IStepHooks> extensions)
    {
        var targets = new TargetResolver(observers.Cluster, observers.Metadata, scenario.Seed)
        {
            States = faults.States,
            Aim = target => ServiceTargets.Resolve(target, scenario, _recorder.Snapshot()),
        };
        faults.Starter.Pending.CutOff = CutOff;
        return new Nemesis(targets, conditions.LookAsync, faults, RecoveryTimeout, VacancyTimeout, _recorder, TimeProvider.System)
        {
            Ready = clients.TriedAsync,
            Migration = observers.Metadata is MigratingMetadata migrating ? MigrationOf(migrating) : null,
            Membership = new(observers.Metadata, [MetadataProbe.Topic]),
            Observed = (step, target) => new Targets(TrialSoFar(), step, _recorder.Now).Of(target),
            ElectLeaders = (step, token) => new PreferredElection(observers).TakeAsync(step, VacancyTimeout(), token),
            IsSeenUp = observers.State.IsUp,
            Extensions = extensions,
        };
    }

    private MigrationMeans MigrationOf(MigratingMetadata metadata)
    {
        var hang = new HangDiagnosis(() => TrialSoFar().Expect.RecoveredWithin!.Value, () => StuckLeader.WithKnownHang(TrialSoFar()));
        return new(metadata, MoveAsync, hang);

        Task MoveAsync(MetadataMode mode, CancellationToken token) =>
            ((MigratingProbe)probe).MoveAsync(mode, () => metadata.MoveAsync(mode, _recorder, token), token);
    }

    private IReadOnlyList<string> CutOff()
    {
        var history = _recorder.Snapshot();
        var requests = history.Faults.Actions.Select(action => action.Request);
        return new LossTracker(new MetadataModes(scenario.Topology, history)).After(requests).CutOff;
    }

    private Trial TrialSoFar() => Trials.Prepare(scenario, _recorder.Snapshot()).Trial;

    private TimeSpan RecoveryTimeout() => Deadlines.Recovery(scenario, observers.Cluster, _recorder.Snapshot());

    private TimeSpan VacancyTimeout() => Deadlines.Vacancy(scenario, _recorder.Snapshot());
}
