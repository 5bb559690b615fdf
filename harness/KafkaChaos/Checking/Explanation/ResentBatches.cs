using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>How librdkafka writes a record twice despite idempotence.</summary>
/// <remarks>
/// A broker that begins to take writes between two requests in flight refuses the later one as out of sequence. librdkafka
/// then raises its producer epoch, under which no broker recognizes what it had written already.
/// </remarks>
internal static class ResentBatches
{
    private static readonly string[] InFlight = ["max.in.flight", "max.in.flight.requests.per.connection"];

    /// <returns>Null unless every copy that idempotence should have prevented was in flight during such a refusal.</returns>
    public static Reason? Of(Trial trial)
    {
        var load = trial.Scenario.Load!;
        var refusals = trial.History.Of<LogLine>().Where(line => line.Sign == LogSign.OutOfSequence).ToList();
        var copied = (from log in Ledger.Of(trial.History).Logs
                      from session in log.Sessions
                      where load.IsIdempotent(session.Producer)
                      from record in session.Odd
                      where record.Copies > 1
                      select (session.Producer, log.Topic, log.Partition, record.Sequence)).ToHashSet();
        if (refusals.Count == 0 || copied.Count == 0 || !copied.All(one => load.Producers.Any(producer => load.IsOf(producer, one.Producer) && CanResend(producer))))
        {
            return null;
        }

        // The epoch is the producer's, so a refusal for any partition counts.
        var met = trial.History.Of<SendOperation>().Where(send => copied.Contains((send.Producer, send.Topic, send.Partition, send.Sequence)))
            .Select(send => refusals.Find(line => line.At >= send.Invoked && line.At <= send.At + Timeline.ClockTolerance)).ToList();
        return met.Contains(null) ? null : new(
            $"{FindingText.List([.. met.Select(line => line!.Node).Distinct()])} refused a batch as out of sequence meanwhile. librdkafka then sends what is in flight again under a new epoch, which idempotence doesn't cover.",
            Remedies.OneRequestInFlight,
            ReasonCodes.KnownDefect);
    }

    // A transaction is aborted instead, and Kafka's own client keeps its epoch.
    private static bool CanResend(ProducerLoad producer) =>
        producer is { Program: null or { Library.Name: "librdkafka" }, TransactionRecords: 0 }
        && !InFlight.Any(name => producer.Settings.GetValueOrDefault(name) == "1");
}
