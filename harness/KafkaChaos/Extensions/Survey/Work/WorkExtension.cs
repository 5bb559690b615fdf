using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Runs;

namespace KafkaChaos.Extensions.Survey;

/// <summary>Decides when a round of everyday work is due: in the stages of an upgrade, and between a release's faults.</summary>
internal sealed class WorkExtension(Scenario scenario) : IRunExtension
{
    private const string Name = "everyday work";

    // A cluster that doesn't recover is for the checks to judge, so the run must go on without its round.
    private static readonly TimeSpan HealthTimeout = TimeSpan.FromSeconds(30);

    // The faults are what a release scenario is for.
    private static readonly TimeSpan LeastBetweenRounds = TimeSpan.FromSeconds(40);

    private static readonly Condition[] Healthy = [new Condition.EveryNodeServes(), new Condition.FullInSync()];

    private readonly HashSet<(string? Stage, NodeKind Kind, bool IsBroker, string Lead)> _mixes = [];
    private EverydayRounds? _rounds;
    private RunStage? _stage;
    private TimeSpan _lastRound;

    private RunObservers Observers => _stage!.Observers;

    private List<INode> Leaders => _stage is null ? [] :
    [
        .. Observers.Cluster.Nodes.Where(node => node.Node.Kind == NodeKind.Kafka
            ? Observers.State.Controller?.Broker == node.Node.Id
            : Observers.State.Roles.GetValueOrDefault(node.Name)?.Mode == MemberMode.Leader),
    ];

    public Task StartAsync(ICluster cluster, RunSetup setup, CancellationToken cancellationToken)
    {
        _rounds = new(scenario, cluster, setup);
        return Task.CompletedTask;
    }

    public Task SeedAsync(CancellationToken cancellationToken) =>
        _rounds!.WorkAsync(step: null, WorkOccasion.First, [], cancellationToken);

    public void BeginSteps(RunStage stage) => (_stage, _lastRound) = (stage, stage.Observers.Recorder.Now);

    public IEnumerable<InsertedStep> StepsBefore(int index)
    {
        // Any other step is timed by the one before it.
        var next = scenario.Steps.ElementAtOrDefault(index);
        var canWait = next?.When?.Condition is Condition.WritesSucceed or Condition.FullInSync;
        var isDue = next is null || (canWait && Observers.Recorder.Now - _lastRound > LeastBetweenRounds);
        return scenario.TestsRelease && index > 0 && isDue && _stage!.Nemesis.States.In(~NodeState.Well).Count == 0
            ? [new(Name, When: null, TimeSpan.Zero, cancellationToken => WorkBetweenFaultsAsync(index - 1, cancellationToken))]
            : [];
    }

    public async Task AroundStepAsync(int index, Step step, Func<TimeSpan, Task> takeAsync, CancellationToken cancellationToken)
    {
        var began = Observers.Recorder.Now;
        var endsLoss = step.Fault == Fault.Start && scenario.Steps.ElementAtOrDefault(index - 1)?.Fault == Fault.Kill;
        if (!scenario.TestsRelease && endsLoss)
        {
            await WorkAsync(index - 1, WorkOccasion.ZoneLost, cancellationToken);
        }

        await takeAsync(Observers.Recorder.Now - began);

        if (step.Target is Target.Nodes { Names: [var only] } && scenario.Steps.ElementAtOrDefault(index + 1)?.Fault == Fault.Kill)
        {
            // The round with the lost zone has this mix.
            IsNewMix(index, Observers.Cluster.Named(only));
        }

        // The survey has waited until all replicas are in sync.
        if (!scenario.TestsRelease && WorkDone.DueAfter(scenario.Steps).Contains(index))
        {
            await WorkAsync(index, WorkOccasion.AfterStage, cancellationToken);
        }
    }

    public async Task BetweenNodesAsync(int index, INode restarted, CancellationToken cancellationToken)
    {
        if (MixesReleases(index) && IsNewMix(index, restarted))
        {
            await SurveyExtension.WaitForReplicasAsync(scenario, _stage!, index, cancellationToken);
            await WorkAsync(index, WorkOccasion.Mixed, cancellationToken);
        }
    }

    // The clients end while the cluster's addresses are still its own.
    public Task CloseAsync(bool isKept, CancellationToken cancellationToken) => DisposeAsync().AsTask();

    public ValueTask DisposeAsync() => Interlocked.Exchange(ref _rounds, null)?.DisposeAsync() ?? ValueTask.CompletedTask;

    /// <summary>Whether a step's nodes differ in what they speak. Another run has the way up of one that rolls back.</summary>
    private bool MixesReleases(int index) => scenario.Steps[index] switch
    {
        { Fault: Fault.Restart, Options: FaultOptions.Replacement { Settings: var settings } } =>
            settings?.ContainsKey("inter.broker.protocol.version") == true,
        { Fault: Fault.Upgrade } => !scenario.Steps.Any(step => step.Fault == Fault.Downgrade),
        _ => true,
    };

    /// <summary>Notes a mix of restarted and other nodes. It is new with each stage, role, and release in the lead.</summary>
    private bool IsNewMix(int index, INode restarted)
    {
        var lead = string.Join(' ', Leaders.Select(node => node.Software));
        return _mixes.Add((scenario.Steps[index].Runbook?.Title, restarted.Node.Kind, restarted.Node.IsBroker, lead));
    }

    private async Task WorkBetweenFaultsAsync(int index, CancellationToken cancellationToken)
    {
        try
        {
            foreach (var condition in scenario.Topology.Kafka is null ? Healthy[..1] : Healthy)
            {
                await _stage!.Nemesis.Timing.WaitAsync(new(condition, HealthTimeout), TimeSpan.Zero, Name, cancellationToken);
            }
        }
        catch (WaitException)
        {
            return;
        }

        await WorkAsync(index, WorkOccasion.BetweenFaults, cancellationToken);
        _lastRound = Observers.Recorder.Now;
    }

    private Task WorkAsync(int index, WorkOccasion occasion, CancellationToken cancellationToken) =>
        _rounds!.WorkAsync(index, occasion, Leaders, cancellationToken);
}
