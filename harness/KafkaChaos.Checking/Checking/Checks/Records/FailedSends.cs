using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>How the sends ended that asked for an acknowledgement.</summary>
internal sealed record FailedSendsFact(Verdict Verdict, Limit<long> Allowed) : Fact(FailedSends.Property, Verdict)
{
    public long Sent { get; init; }

    /// <summary>How many ended with an error.</summary>
    public long Failed { get; init; }

    /// <summary>How many had no answer yet when the run ended.</summary>
    public long Unanswered { get; init; }

    /// <summary>How many are held against the limit.</summary>
    public long Certain { get; init; }

    /// <summary>How many the default limit leaves out.</summary>
    public long LeftOut { get; init; }
}

/// <summary>
/// Fails if a send ended with an error. It leaves out the sends that failed in an outage, which
/// <see href="checks.md#survival"><c>survival</c></see> judges, and those to a topic that may stop. It also leaves out
/// those of a client that was lost with its zone or gave up. A stated <c>producer.failed</c> is a limit for all sends
/// without an acknowledgement.
/// </summary>
/// <group>Clients</group>
/// <events>Every <c>send</c>.</events>
internal static class FailedSends
{
    public const string Property = "failed-sends";

    public static IEnumerable<FailedSendsFact> Check(Trial trial) =>
        trial.Scenario.Load is { } load && load.Producers.Any(producer => producer.Acks != Acks.None)
            ? [Decide(trial)]
            : [];

    public static IEnumerable<SentAnomaly> Unacknowledged(Trial trial) =>
        LogAnomalies.Sent(trial, record => !record.Reported)
            .Where(sent => Counts(trial, sent.Session));

    /// <summary>The longest stall in which a send failed; null unless most of those that failed had timed out.</summary>
    public static Incident? ExpiredIn(Trial trial)
    {
        var error = trial.Ledger.Errors.DefaultIfEmpty().MaxBy(entry => entry.Value.Count).Key ?? "";
        var hasExpired = error.Contains("TimedOut", StringComparison.Ordinal) || error.Contains("Timeout", StringComparison.Ordinal);
        var failures = (hasExpired ? Unacknowledged(trial) : []).ToLookup(sent => sent.Log.Name);
        return trial.Incidents.All.FirstOrDefault(incident => incident.Stall.Producer is { } producer
            && failures[$"{incident.Stall.Partition}"].Any(sent =>
                incident.Span.Contains(sent.Record.At) && trial.Scenario.Load!.IsOf(producer, sent.Session.Producer)));
    }

    private static bool Counts(Trial trial, ProducerSession session) =>
        trial.Scenario.Load!.AcksOf(session.Producer) != Acks.None && !trial.Scenario.Expect.IsOfTeam(session.Producer);

    /// <summary>The sends that fail a run without a stated limit.</summary>
    private static IEnumerable<SentAnomaly> Unallowed(Trial trial)
    {
        var (named, load) = (MayStop.NamedBy(trial.Scenario), trial.Scenario.Load!);
        var gaveUp = trial.History.Of<ProducerFailed>().Select(failure => failure.Producer).ToHashSet();
        return
            from sent in Unacknowledged(trial)
            where !named.HasTopic(sent.Log.Topic) && !gaveUp.Contains(sent.Session.Producer)
            where !sent.Session.Unanswered.Contains(sent.Record.Sequence)
            group sent by (sent.Log, sent.Session) into ofSession
            let producer = load.Producers.FirstOrDefault(known => load.IsOf(known, ofSession.Key.Session.Producer))
            let excused = producer is null ? [] : StandstillsOf(trial, producer, ofSession.Key.Log)
            from sent in ofSession
            where !excused.Exists(time => time.Contains(sent.Record.At))
            select sent;
    }

    // A client can report the failure of an earlier send just after its next success.
    private static List<Span> StandstillsOf(Trial trial, ProducerLoad producer, PartitionLog log)
    {
        var outages = trial.Incidents.Outages
            .Where(outage => outage.Stall.Client == producer.Name && $"{outage.Stall.Partition}" == log.Name)
            .Select(outage => outage.Span);
        var absences = ClientPresence.Absences(trial.Scenario, producer.Program, trial.History)
            .Select(absence => new Span(absence.From, absence.To));
        var margin = LongWaits.Notable;
        return [.. outages.Concat(absences).Select(time => new Span(time.From - margin, time.To + margin))];
    }

    private static FailedSendsFact Measure(Trial trial, long counted)
    {
        var ledger = trial.Ledger;
        var sessions = ledger.Logs.SelectMany(log => log.Sessions)
            .Where(session => Counts(trial, session))
            .ToList();
        var sent = sessions.Sum(session => session.Count);
        var unacknowledged = sent - sessions.Sum(session => (long)session.Acknowledgements.Count);
        var unanswered = Math.Min(unacknowledged, ledger.Errors.GetValueOrDefault(SendOperation.Unanswered).Count);

        // A run that completes gives each send all of its time. In any other, those without an answer may yet have succeeded.
        var isComplete = RunCauses.Of(trial.History) is null;
        var isLimitStated = trial.Expect.Failed is not null;
        return new(Verdict.Inconclusive, trial.Expect.Failed ?? Limit.AtMost(0L))
        {
            Sent = sent,
            Failed = unacknowledged - unanswered,
            Unanswered = unanswered,
            Certain = Math.Min(counted, isComplete && isLimitStated ? unacknowledged : unacknowledged - unanswered),
            LeftOut = Math.Max(0, unacknowledged - counted),
            IsLimitStated = isLimitStated,
        };
    }

    private static FailedSendsFact Decide(Trial trial)
    {
        var counted = trial.Expect.Failed is null ? Unallowed(trial) : Unacknowledged(trial);
        var seen = Measure(trial, counted.LongCount());
        var atWorst = seen.Failed + seen.Unanswered - seen.LeftOut;
        var inDoubt = seen.Allowed.Allows(seen.Certain) != seen.Allowed.Allows(atWorst);
        var failures =
            from failed in counted
            let pauseEnded = failed.Session.Acknowledgements.First(failed.Record.At)
            group failed.Record.At by (failed.Log.Topic, pauseEnded) into times
            let when = new Span(times.Min() - Timeline.ClockTolerance, times.Max())
            select new Objection(HarmKind.Outage, when) { Topic = times.Key.Topic };
        return seen.Sent == 0
            ? seen with { Verdict = Verdict.Inconclusive, NotTested = true }
            : CountLimits.Decide(seen, seen.Allowed, seen.Certain, inDoubt, failures);
    }
}
