using KafkaChaos.Histories;
using KafkaChaos.Model;
using static KafkaChaos.Checking.FindingText;

namespace KafkaChaos.Checking;

/// <summary>The words of <see cref="Producer"/>.</summary>
internal static class ProducerWords
{
    public static Property Row => Property.Row(Producer.Property, "producer", CheckRank.Unranked, PassNeed.Sends,
        ExcusedBy.Nothing, CheckTraits.OfRecords,
        "Every producer wrote, and none gave up.", Producer.Check, Describe);

    /// <summary>Why nothing was sent by a run that came to its end.</summary>
    public static Reason NothingDue { get; } =
        new("The load gave no producer a record.", "Let the load run longer, or raise the rate.");

    public static Finding Describe(ProducerFact fact, Trial trial) => fact switch
    {
        { Verdict: Verdict.Failed } => GaveUp(fact, trial),
        { Unexpected.Count: > 0 } => Unanswered(fact, trial.History),
        { Sent: 0 } =>
            fact.Say("No producer sent anything.", Figures(fact)).For(RunCauses.Of(trial.History) ?? NothingDue),
        { Idle.Count: > 0 } => Idle(fact, trial.History),
        _ => Say(fact, KeptGoing(fact), trial.History),
    };

    /// <summary>Null for any failure but that of a client in a container.</summary>
    public static Reason? OfContainer(ProducerFailure? failure) =>
        failure is ProducerFailure.Exited or ProducerFailure.Flooded or ProducerFailure.Silent
            ? new(
                "The client must run, and report its records, until KafkaChaos stops it.",
                "Read its log in logs/clients of the run folder.")
            : null;

    public static string Words(ProducerFailure failure) => failure switch
    {
        ProducerFailure.Fenced => "was fenced",
        ProducerFailure.Unanswered => "got no answer to the end of a transaction",
        ProducerFailure.Exited => "ended by itself",
        ProducerFailure.Flooded => "flooded its output, and was killed",
        ProducerFailure.Silent => "had reported no record",
        _ => "stopped with a fatal error",
    };

    private static string KeptGoing(ProducerFact fact) => fact.Failures.Count == 0
        ? "Every producer kept going."
        : $"{List(fact.Failures.Select(failure => failure.Producer))} stopped after the brokers lost records "
            + "(OutOfOrderSequenceNumber), which this scenario allows.";

    private static Finding Unanswered(ProducerFact fact, History history)
    {
        var last = fact.Unexpected[^1];
        var reason = new Reason("Its transaction may be committed or not, so KafkaChaos gave up this client.", Reason.Again);
        return OfFailure(fact, last, history).For(reason) with { Clients = [last.Producer] };
    }

    private static Finding GaveUp(ProducerFact fact, Trial trial)
    {
        var first = fact.Unexpected[0];
        var reason = Producer.IsOutOfSequence(first) && HadLostRecords(trial, first)
            ? new("The brokers no longer have earlier records of this idempotent producer, so they refuse its next ones.")
            : OfContainer(first.Failure);
        var clients = fact.Unexpected.Select(failure => failure.Producer).ToList();
        return OfFailure(fact, first, trial.History).For(reason) with { Clients = clients };
    }

    // Brokers also refuse a sequence number after a client's timeout, so the error alone shows no loss.
    private static bool HadLostRecords(Trial trial, ProducerFailed failure) =>
        LostRecords.Proven(trial).Any(lost => lost.Session.Producer == failure.Producer && lost.Record.At < failure.At);

    private static Finding OfFailure(ProducerFact fact, ProducerFailed failure, History history)
    {
        var (what, error) = ($"{failure.Producer} {Words(failure.Failure)}", failure.Reason.TrimEnd('.'));
        return Say(fact, $"{what} at {Durations.Seconds(failure.At)}: {error}.", history) with
        {
            Brief = ShortText.Brief($"The producer {what}: {error}."),
        };
    }

    private static Finding Idle(ProducerFact fact, History history)
    {
        var (all, few) = (List(fact.Idle), LimitText.NamedOrCounted(fact.Idle, "producer"));
        var reason = new Reason(
            $"The run says nothing about records of {all}.",
            "Wait longer before the first step, or raise the rate.")
        {
            Gist = $"The run says nothing about records of {few}.",
        };
        return Say(fact, $"No record of {all} was acknowledged.", history).For(reason) with
        {
            Brief = $"No record of {few} was acknowledged.",
            Clients = fact.Idle,
        };
    }

    private static Finding Say(ProducerFact fact, string statement, History history)
    {
        var failures = fact.Failures.Select(failure => new Evidence(failure.At, $"client of {failure.Producer}", failure.Reason));
        return fact.Say(statement, Figures(fact), failures.Concat(ClientEvidence.Of(history, ClientKind.Producer)));
    }

    private static Figure[] Figures(ProducerFact fact) =>
        [new("gave up", fact.Failures.Count, "producers"), new("sent", fact.Sent, "records")];
}
