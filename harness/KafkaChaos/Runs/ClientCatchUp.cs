using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Workloads;

namespace KafkaChaos.Runs;

/// <summary>Gives clients the time that their limits allow, after the cluster has recovered.</summary>
/// <remarks>Otherwise a client that never writes again could pass, because the run ended before its limit.</remarks>
internal static class ClientCatchUp
{
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(5);

    /// <exception cref="WaitException">One did not write again.</exception>
    public static async Task WaitForProducersAsync(Scenario scenario, Clients clients, Recorder recorder, CancellationToken cancellationToken)
    {
        var load = scenario.Load!;
        var producers = load.Producers.Where(producer => producer.Program is not null || MayLag(producer)).ToList();
        if (producers.Count == 0)
        {
            return;
        }

        var trial = Trials.Prepare(scenario, recorder.Snapshot()).Trial;
        var longest = producers.Max(producer => WaitLimits.OfProducer(trial, producer).Longest.Total);
        var writes = new WarmUp(load, scenario.Topology)
        {
            IsAwaited = producer => MayLag(producer) || clients.IsRunning(producer.Name),
        };
        recorder.Recorded += writes.Add;
        recorder.Acknowledged += writes.Add;
        try
        {
            await Wait.UntilAsync(
                "every producer to write again",
                longest + Margin,
                _ => Task.FromResult(writes.Cold is { Count: > 0 } cold ? new Look(false, $"none of {string.Join(", ", cold)}") : new(true, "")),
                cancellationToken);
        }
        finally
        {
            recorder.Recorded -= writes.Add;
            recorder.Acknowledged -= writes.Add;
        }

        // One acknowledgement in each partition ends the recovery. It may be another producer's, or be aborted.
        bool MayLag(ProducerLoad producer) =>
            producer.Program is null && (scenario.TestsRelease || producer.AbortsEvery is not null);
    }

    /// <summary>How long consumers may take to read to the end.</summary>
    public static TimeSpan DrainTimeout(Scenario scenario, Recorder recorder)
    {
        var (load, usual) = (scenario.Load!, Clients.Patience(scenario.Load!));
        return load.Consumers.Any(consumer => consumer.Program is not null)
            && Trials.Prepare(scenario, recorder.Snapshot()).Trial.Expect.DeliveredWithin is { } limit && limit > usual
                ? limit
                : usual;
    }
}
