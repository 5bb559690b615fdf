using KafkaChaos.Planning;
using static KafkaChaos.Model.Durations;
using static KafkaChaos.Model.Plurals;

namespace KafkaChaos.Checking;

/// <summary>The words of <see cref="FailedSends"/>.</summary>
internal static class FailedSendsWords
{
    public static Property Row => Property.Row(FailedSends.Property, "failed sends", CheckRank.Unranked, PassNeed.Sends,
        ExcusedBy.HostExit | ExcusedBy.Twin, CheckTraits.OfRecords,
        "No more sends failed than expected.", FailedSends.Check, Describe,
        TestRequest.Stated("producer.failed", expect => expect.Failed is not null, [PassNeed.Producers, PassNeed.Sends]));

    public static Finding Describe(FailedSendsFact fact, Trial trial)
    {
        var (ledger, cutOff) = (trial.Ledger, RunCauses.Of(trial.History));
        Figure[] figures =
        [
            new("sent", fact.Sent, "records"),
            new("failed", fact.Failed, "records"),
            new("certainly not written", ledger.Failures.Values.Sum(error => error.Count), "records"),
            new("unanswered", fact.Unanswered, "records"),
        ];
        if (fact.NotTested)
        {
            return fact.Say("Nothing was sent, so whether sends fail was not tried.", figures).For(cutOff ?? ProducerWords.NothingDue);
        }

        var (hasPassed, outcome) = (fact.Verdict == Verdict.Passed, Outcome(fact));
        var evidence = Errors(ledger).Concat(hasPassed ? [] : Unacknowledged(trial));
        var statement = $"{outcome} ({FindingText.Allowed(fact.Allowed)}).{FindingText.Beside(fact.LeftOut)}";
        var finding = fact.Say(statement, figures, evidence)
            .Against(fact.Certain, fact.Allowed)
            .WhereInDoubt(cutOff)
            .WhereFailed(() => OfExpiry(trial) ?? Explain(ledger));
        return finding with
        {
            Note = fact.Failed + fact.Unanswered > 0 ? outcome + Written(trial) : null,
            Brief = hasPassed ? null : FactText.Sentences($"{outcome}.", fact.CountAllowance(fact.Allowed)),
        };
    }

    /// <summary>Expired sends have the cause of the stall in which they expired, and their fix outlasts it.</summary>
    public static Reason? OfExpiry(Trial trial)
    {
        if (FailedSends.ExpiredIn(trial)?.Explained is not { } stall || SendExpiry.Of(stall.Stall.Producer!) is not { } expiry)
        {
            return null;
        }

        var expired = $"Sends of {stall.Stall.Client} got no answer within {expiry}.";
        return new(FactText.Sentences(expired, stall.Reason.Gist ?? stall.Reason.Cause))
        {
            Change = ProducerSetting.Outlasting(expiry, stall.Length),
            Trail = stall.Reason.Trail,
        };
    }

    private static string Outcome(FailedSendsFact fact)
    {
        var all = Count(fact.Sent, "send");
        return (fact.Failed, fact.Unanswered) switch
        {
            (_, 0) => $"{Count(fact.Failed)} of {all} failed",
            (0, _) => $"{Count(fact.Unanswered)} of {all} had no answer yet when the run ended",
            _ => $"{Count(fact.Failed)} of {all} failed, and {Count(fact.Unanswered)} had no answer by the end",
        };
    }

    // An application that sends those again duplicates them.
    private static string Written(Trial trial) =>
        FailedSends.Unacknowledged(trial).LongCount(sent => sent.Record.Found is not null) is > 0 and var written
            ? $", but {Count(written)} of those {Agree(written, "was", "were")} written"
            : "";

    private static IEnumerable<Evidence> Errors(Ledger ledger) => ledger.Errors
        .OrderByDescending(error => error.Value.Count)
        .ThenBy(error => error.Key, StringComparer.Ordinal)
        .Select(error => new Evidence(error.Value.First, "delivery report", $"{error.Key}: {Count(error.Value.Count, "record")}"));

    private static IReadOnlyList<Evidence> Unacknowledged(Trial trial)
    {
        var flaws = FailedSends.Unacknowledged(trial)
            .Select(sent => RecordText.Flaw(sent.Log, sent.Session, sent.Record, "was not acknowledged"));
        return Examples.Of(trial.History, "delivery report", [.. flaws.Take(Finding.MostEvidence)]);
    }

    private static Reason? Explain(Ledger ledger)
    {
        var (error, (count, first)) = ledger.Errors.DefaultIfEmpty().MaxBy(entry => entry.Value.Count);
        return error is null ? null : new($"{Count(count, "send")} ended with {error}, the first at {Seconds(first)}.");
    }
}
