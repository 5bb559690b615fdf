using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>How many records a producer sent, and how many were due, while a step's rate held.</summary>
internal sealed record RateFact(Verdict Verdict, RateChanged Change, Span Held, long Sent, double Due) : Fact(Bite.Property, Verdict)
{
    /// <summary>The overloaded node that kept the producer from sending all that was due; null if none did.</summary>
    public string? HeldBackBy { get; init; }
}

/// <summary>A step that sets a rate counts only if the producer then sent that much, or the cluster could not take it.</summary>
internal static class RateProof
{
    private const double Tolerance = 0.1;

    /// <returns>Null if the history has no change of a rate for that step.</returns>
    public static RateFact? Of(Trial trial, int step)
    {
        var changes = trial.History.Of<RateChanged>().ToList();
        if (changes.Find(changed => changed.Step == step) is not { } change)
        {
            return null;
        }

        var next = changes.Find(later => later.Producer == change.Producer && later.Step > step);
        var held = new Span(change.At, next?.At ?? Timeline.Of(trial).Recovering);
        var due = change.Rate * held.Length.TotalSeconds;
        var holdUp = HoldUp.Of(trial, change.Producer, held.To);
        var sent = SentIn(trial, change.Producer, held, holdUp);

        // A record for each partition may be due at once.
        var allowed = (Tolerance * due) + Timeline.Of(trial).Partitions.Count;

        // A backlog fills the client's queue. What is due then waits outside it, and is never sent if the load ends first.
        // Only an earlier step with a higher rate, which has its own proof, shows that the producer is not to blame.
        var isLowered = changes.Exists(earlier =>
            earlier.Producer == change.Producer && earlier.Step < step && earlier.Rate > change.Rate);
        var overloaded = isLowered && sent < due - allowed ? OverloadedIn(trial, holdUp) : null;
        var counts = Math.Abs(sent - due) <= allowed || overloaded is not null;
        return new(counts ? Verdict.Passed : Verdict.Inconclusive, change, held, sent, due) { HeldBackBy = overloaded };
    }

    private static string? OverloadedIn(Trial trial, HoldUp? holdUp) =>
        Overloads.Of(trial).FirstOrDefault(overload => overload.Limit.IsAmong(holdUp?.Troubles ?? []))?.Limit.Node;

    /// <summary>Counts the records that were due in a span, and that the client accepted.</summary>
    private static long SentIn(Trial trial, string name, Span span, HoldUp? holdUp)
    {
        var load = trial.Scenario.Load!;
        var producer = load.Producers.First(known => known.Name == name);
        var (sends, isOwn, count) = (trial.History.Sends(), new List<bool>(), 0L);
        while (sends.Next(out var send))
        {
            if (sends.Number == isOwn.Count)
            {
                isOwn.Add(load.IsOf(producer, sends.Origin.Producer!));
            }

            // A producer that makes up for a rate afterward never had that rate, unless the cluster held it up.
            var isInTime = send.Invoked <= span.To + LongWaits.Notable;
            var isExcused = send.Scheduled >= holdUp?.Since;
            count += isOwn[sends.Number] && span.Contains(send.Scheduled) && (isInTime || isExcused) ? 1 : 0;
        }

        return count;
    }
}
