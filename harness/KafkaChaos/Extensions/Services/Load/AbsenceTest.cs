using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Proves that the outputs are the service's own: while it is frozen, no new input may arrive.</summary>
/// <remarks>It comes last, because an outage would hold another writer up, too, and a freeze would be one more fault.</remarks>
internal sealed class AbsenceTest(
    TeamService service, ICluster cluster, IServiceContainers containers, Func<ServiceLedger, InputFeeder> feederFor,
    Recorder recorder)
{
    private static readonly TimeSpan ShortestTime = TimeSpan.FromSeconds(5);

    // Nobody else gets its requests or writes its log, and nothing runs in a frozen container.
    private bool NeedsService =>
        (service.Input.Url is not null && containers.InputAddresses().Any(address => address.Container == service.Name))
        || service.MainOutput == TeamService.LogOutput(service.Name)
        || (service.MainOutput == TeamService.CommandOutput && service.OutputPlace == service.Name);

    /// <param name="ids">Other ones than those of the run's inputs.</param>
    /// <param name="cancellationToken">Ends the test.</param>
    public async Task RunAsync(InputIds ids, CancellationToken cancellationToken)
    {
        if (NeedsService || await containers.OthersAsync(cancellationToken) is not [_, ..] others)
        {
            return;
        }

        var ledger = new ServiceLedger(service, ids, recorder) { Pace = new(ServiceFeed.DefaultRate), Record = _ => { } };
        using var feeder = feederFor(ledger);
        await ApplyAsync(Fault.Pause);
        using var time = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        time.CancelAfter(ShortestTime + (2 * UsualLatency()));
        var search = new OutputSearch(service, cluster, containers, ledger, recorder);
        await Task.WhenAll(feeder.RunAsync(time.Token, time.Token), search.FollowAsync(time.Token));
        cancellationToken.ThrowIfCancellationRequested();
        recorder.Record(new ServiceAbsent(ledger.Sent, ledger.InMainOutput, others) { At = recorder.Now });
        await ApplyAsync(Fault.Resume);

        Task ApplyAsync(Fault fault) =>
            Task.WhenAll(service.InstanceNames.Select(instance => containers.ApplyAsync(instance, fault, cancellationToken)));
    }

    // The last record of an input in the warm-up may be that of a slower writer.
    private TimeSpan UsualLatency()
    {
        var history = recorder.Snapshot();
        var began = history.Began(Phase.Load);
        List<TimeSpan> latencies =
        [
            .. from output in history.Of<ServiceOutput>().TakeWhile(output => output.At < began)
               join input in history.Of<ServiceInput>() on output.Number equals input.Number
               group output.At - input.Invoked by input.Number into waits
               select waits.Max(),
        ];
        return latencies.Order().ElementAt(latencies.Count / 2);
    }
}
