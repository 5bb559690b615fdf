using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>Sends that ended without an acknowledgement, of producers that ask for one. How many there may be is the scenario's to say; else a person is told.</summary>
internal sealed class FailedSends : IChecker
{
    private const string Property = "failed-sends";

    public IEnumerable<Finding> Check(Trial trial)
    {
        if (trial.Scenario.Load is not { } load || load.Producers.All(producer => producer.Acks == Acks.None))
        {
            return [];
        }

        var ledger = Ledger.Of(trial.History);
        var sessions = ledger.Logs.SelectMany(log => log.Sessions).Where(session => load.AcksOf(session.Producer) != Acks.None).ToList();
        var sent = sessions.Sum(session => session.Count);
        var failed = sent - sessions.Sum(session => (long)session.Acknowledgements.Count);
        var allowed = trial.Expect.Failed ?? Limit.AtMost(long.MaxValue);
        Figure[] figures = [new("sent", sent, "records"), new("failed", failed, "records"), new("certainly not written", ledger.Failures.Values.Sum(error => error.Count), "records")];
        if (sent == 0)
        {
            return [FindingText.Inconclusive(Property, "Nothing was sent, so whether sends fail was not tried.", figures).For(RunCauses.Of(trial.History) ?? Producer.NothingDue)];
        }

        var told = $"{failed} of {FindingText.Count(sent, "send")} failed";
        var evidence = ledger.Errors.OrderByDescending(error => error.Value.Count).ThenBy(error => error.Key, StringComparer.Ordinal)
            .Select(error => new Evidence(error.Value.First, "delivery report", $"{error.Key}: {FindingText.Count(error.Value.Count, "record")}"));
        var shown = from log in ledger.Logs
                    from session in log.Sessions.Where(sessions.Contains)
                    from record in session.Odd.Where(record => !record.Reported)
                    select new Flaw(record.At, $"{log.Name} {session.Producer} #{record.Sequence} failed", log.MarkOf(session, record.Sequence));
        var verdict = FindingText.Verdict(allowed, failed, inDoubt: false);
        return [(FindingText.Found(verdict, Property, $"{told} ({FindingText.Allowed(allowed)}).", figures,
            evidence.Concat(verdict == Verdict.Passed ? [] : Examples.Of(trial.History, "delivery report", [.. shown.Take(Finding.MostEvidence)]))) with
        {
            Note = failed > 0 ? told : null,
        }).Against(failed, allowed).WhereFailed(() => Why(ledger))];
    }

    private static Reason? Why(Ledger ledger)
    {
        if (ledger.Errors.Count == 0)
        {
            return null;
        }

        var (error, (count, first)) = ledger.Errors.MaxBy(one => one.Value.Count);
        return error.Contains("MsgTimedOut", StringComparison.Ordinal)
            ? new($"{FindingText.Count(count, "send")} got no answer within message.timeout.ms, the first by {FindingText.Seconds(first)}.", Remedies.RaiseMessageTimeout)
            : new($"{FindingText.Count(count, "send")} ended with {error}, the first at {FindingText.Seconds(first)}.");
    }
}
