using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Whether the producers wrote, and which of their clients gave up.</summary>
internal sealed record ProducerFact(Verdict Verdict) : Fact(Producer.Property, Verdict)
{
    public required long Sent { get; init; }

    /// <summary>The clients that gave up for good. Those that only lacked an answer come last.</summary>
    public required IReadOnlyList<ProducerFailed> Failures { get; init; }

    /// <summary>Those that decide the verdict.</summary>
    public IReadOnlyList<ProducerFailed> Unexpected => [.. Deciding<ProducerFailed>()];

    /// <summary>The producers that never wrote.</summary>
    public required IReadOnlyList<string> Idle { get; init; }
}

/// <summary>
/// No producer failed for good. Inconclusive if one got no acknowledgement (with <c>acks: none</c>, sent nothing) or
/// was <c>unanswered</c>. If records may be lost, <c>OutOfOrderSequenceNumber</c> is part of the loss.
/// </summary>
/// <group>Clients</group>
/// <events><c>send</c> of every producer, by the name before the dot.</events>
internal static class Producer
{
    public const string Property = "producer";

    public static IEnumerable<ProducerFact> Check(Trial trial) =>
        trial.Scenario.Load is { } load ? [Decide(trial, load)] : [];

    /// <summary>Whether a broker refused a sequence number, as it does once it has lost earlier records of the producer.</summary>
    public static bool IsOutOfSequence(ProducerFailed failure) =>
        failure.Reason.StartsWith("OutOfOrderSequenceNumber", StringComparison.Ordinal);

    private static ProducerFact Decide(Trial trial, Load load)
    {
        var ledger = trial.Ledger;
        var failures = trial.History.Of<ProducerFailed>().OrderBy(IsUnanswered).ToList();
        var unexpected = failures.FindAll(failure =>
            IsUnanswered(failure) || !(IsOutOfSequence(failure) && MayLose(trial, load, failure)));
        var idle = IdleProducers(load, ledger);
        var haveAllWritten = ledger.Sent > 0 && idle.Count == 0;
        return new(haveAllWritten ? Verdict.Passed : Verdict.Inconclusive)
        {
            Sent = ledger.Sent,
            Failures = failures,
            Idle = idle,
            NotTested = !haveAllWritten && unexpected.Count == 0,
            Objections = unexpected.ConvertAll(ObjectTo),
        };
    }

    private static Objection ObjectTo(ProducerFailed failure) => new(HarmKind.Violation, new(failure.At, failure.At))
    {
        // Such a client would have gone on asking. `availability` judges for how long nothing was acknowledged.
        Verdict = IsUnanswered(failure) ? Verdict.Inconclusive : Verdict.Failed,
        Subject = failure,
    };

    // The client's error names no topic.
    private static bool MayLose(Trial trial, Load load, ProducerFailed failure) => Counted.AllowsLoss(trial)
        || load.Producers.Any(producer => load.IsOf(producer, failure.Producer) && trial.AcceptedLosses.Topics.Any(producer.Writes));

    private static bool IsUnanswered(ProducerFailed failure) => failure.Failure == ProducerFailure.Unanswered;

    // A producer that asks for no acknowledgement has written if it has sent.
    private static List<string> IdleProducers(Load load, Ledger ledger)
    {
        var sessions = ledger.Logs.SelectMany(log => log.Sessions).ToList();
        return
        [
            .. from producer in load.Producers
               let own = sessions.Where(session => load.IsOf(producer, session.Producer))
               where !own.Any(session => session.Acknowledgements.Count > 0 || (session.Wrote && producer.Acks == Acks.None))
               select producer.Name,
        ];
    }
}
