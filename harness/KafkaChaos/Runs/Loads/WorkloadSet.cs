using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Workloads;

namespace KafkaChaos.Runs;

/// <summary>Takes all workloads of a run through their lifecycle, and records its phases.</summary>
internal sealed class WorkloadSet(IReadOnlyList<IWorkload> workloads, Recorder recorder)
{
    // In an aborted run, this lets the answers arrive that are on their way. All other sends are unknown.
    private static readonly TimeSpan AbortGrace = TimeSpan.FromSeconds(2);

    /// <param name="breakAndRecover">Takes the steps under load, and waits for the cluster's recovery.</param>
    /// <param name="cancellationToken">Ends the run.</param>
    public async Task RunAsync(Func<Task> breakAndRecover, CancellationToken cancellationToken)
    {
        foreach (var workload in workloads)
        {
            await workload.PrepareAsync(cancellationToken);
        }

        await LoadAsync(breakAndRecover, cancellationToken);
        recorder.Record(new PhaseBegan(Phase.FinalRead) { At = recorder.Now });
        await Task.WhenAll(workloads.Select(workload => workload.FinalReadAsync(cancellationToken)));
    }

    private async Task LoadAsync(Func<Task> breakAndRecover, CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var abort = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        recorder.Record(new PhaseBegan(Phase.WarmingUp) { At = recorder.Now });
        var warming = Task.WhenAll(workloads.Select(workload => workload.WarmUpAsync(cancellationToken)));
        var running = Task.WhenAll(workloads.Select(workload => workload.RunAsync(stop.Token, abort.Token)));
        try
        {
            await warming;
            WaitReporter.Current = new(recorder);
            Begin(recorder.Now);
            await breakAndRecover();
            await Task.WhenAll(
                workloads.Select(workload => recorder.RecordIfTimedOutAsync(workload.CatchUpAsync(cancellationToken))));
        }
        catch
        {
            foreach (var workload in workloads)
            {
                workload.BreakOff(cancellationToken.IsCancellationRequested);
            }

            abort.CancelAfter(AbortGrace);
            await stop.CancelAsync();
            // What broke the run is thrown, not what broke because of it.
            await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }

        await stop.CancelAsync();
        await running;
    }

    private void Begin(TimeSpan at)
    {
        foreach (var workload in workloads)
        {
            workload.Begin(at);
        }

        recorder.Record(new PhaseBegan(Phase.Load) { At = at });
    }
}
