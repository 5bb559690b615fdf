using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Runs;

namespace KafkaChaos.Extensions.Survey;

/// <summary>Surveys the cluster before an upgrade, and after each stage and rollback. It records refused starts.</summary>
internal sealed class SurveyExtension(Scenario scenario, RehearsalSetup rehearsal) : IRunExtension
{
    private ClusterSurvey? _survey;
    private RunStage? _stage;

    private RunObservers Observers => _stage!.Observers;

    private bool HasKafka => scenario.Topology.Kafka is not null;

    public Task StartAsync(ICluster cluster, RunSetup setup, CancellationToken cancellationToken)
    {
        // In a migration, a new topic reaches the brokers only after the controller's backlog for ZooKeeper.
        var timeout = HasKafka ? 2 * Deadlines.Topics(cluster) : Deadlines.Ensemble(cluster);
        _survey = new(cluster, rehearsal, timeout, setup.Recorder);
        return Task.CompletedTask;
    }

    public Task SeedAsync(CancellationToken cancellationToken) => _survey!.BeginAsync(cancellationToken);

    public void BeginSteps(RunStage stage) => _stage = stage;

    public async Task AroundStepAsync(int index, Step step, Func<TimeSpan, Task> takeAsync, CancellationToken cancellationToken)
    {
        await RecordRefusalAsync(index, takeAsync(TimeSpan.Zero), cancellationToken);
        var taken = scenario.Steps.Take(index + 1).ToList();
        if (ClusterSurveyed.DueAfter(taken).Contains(index))
        {
            await WaitForReplicasAsync(scenario, _stage!, index, cancellationToken);
            await _survey!.RepeatAsync(taken, cancellationToken);
        }
    }

    // The survey's session is closed while ZooKeeper can still answer.
    public Task CloseAsync(bool isKept, CancellationToken cancellationToken) => DisposeAsync().AsTask();

    public ValueTask DisposeAsync() => Interlocked.Exchange(ref _survey, null)?.DisposeAsync() ?? ValueTask.CompletedTask;

    private async Task RecordRefusalAsync(int index, Task step, CancellationToken cancellationToken)
    {
        try
        {
            await step;
        }
        catch (NotServingException refused) when (refused.ExitCode is { } code)
        {
            var recorder = Observers.Recorder;
            recorder.Record(new StartRefused(index, refused.Node, code) { At = recorder.Now, Error = refused.LoggedError });
            throw;
        }
        catch (NotServingException late) when (late.Timeout is not null)
        {
            await RecordRefusedLoginAsync(index, late.Node, cancellationToken);
            throw;
        }
    }

    // A server that can't log in to its quorum keeps running. Without such words, a timeout may be the machine's.
    private async Task RecordRefusedLoginAsync(int index, string name, CancellationToken cancellationToken)
    {
        const int LogLines = 1000;
        if (Observers.Cluster.Ensemble.FirstOrDefault(node => node.Name == name) is not { } server)
        {
            return;
        }

        var started = (await server.StateAsync(cancellationToken)).Started;
        var log = (await server.LastLinesAsync(LogLines, cancellationToken)).Where(line => line.At >= started);
        if (ExitError.RepeatedRefusalIn(log.Select(line => line.Text), Observers.Cluster.Topology) is { } error)
        {
            var recorder = Observers.Recorder;
            recorder.Record(new StartRefused(index, name, 0) { At = recorder.Now, Error = error, KeptRunning = true });
        }
    }

    // A broker that is still catching up may not know all that the cluster has.
    internal static Task WaitForReplicasAsync(Scenario scenario, RunStage stage, int index, CancellationToken cancellationToken)
    {
        var timeout = scenario.Steps.ElementAtOrDefault(index + 1)?.When?.Within
            ?? Deadlines.Recovery(scenario, stage.Observers.Cluster, stage.Observers.Recorder.Snapshot());
        return scenario.Topology.Kafka is null ? Task.CompletedTask : Wait.UntilAsync(
            $"all replicas to be in sync after step {index + 1}",
            timeout,
            cancelled => stage.Nemesis.Timing.PollAsync(new Condition.FullInSync(), cancelled),
            cancellationToken);
    }
}
