using KafkaChaos.Histories;
using static KafkaChaos.Model.Durations;
using static KafkaChaos.Model.Plurals;

namespace KafkaChaos.Checking;

/// <summary>What a team's own service did with its inputs.</summary>
/// <param name="Name">As its scenario calls it.</param>
public sealed record ServiceResult(string Name)
{
    /// <summary>The inputs that Kafka acknowledged, or that got a 2xx. Only they must arrive.</summary>
    public long Accepted { get; init; }

    /// <summary>The inputs that got an error or no answer.</summary>
    public long Refused { get; init; }

    /// <summary>Those of <see cref="Refused"/> that got no answer at all.</summary>
    public long Unanswered { get; init; }

    /// <summary>Accepted inputs that it has gone past, and that are in no output; null if that is unknown.</summary>
    public long? Lost { get; init; }

    /// <summary>Accepted inputs that it had not got to when the run ended.</summary>
    public long Stuck { get; init; }

    /// <summary>Inputs that arrived, but after a longer pause of its own than it may have.</summary>
    public long Late { get; init; }

    /// <summary>Inputs that it passed on more than once; null if that is unknown.</summary>
    public long? Duplicated { get; init; }

    /// <summary>Inputs that reached another output than the usual ones, such as a dead letter topic.</summary>
    public long Diverted { get; init; }

    /// <summary>The longest time from the sending of an input to its output.</summary>
    public TimeSpan LongestWait { get; init; }

    /// <summary>The longest that an input waited while the cluster could serve, and no step held the service down.</summary>
    public TimeSpan OwnPause { get; init; }

    /// <summary>How often it ended by itself.</summary>
    public int Exits { get; init; }

    /// <summary>How often it started again after that.</summary>
    public int Restarts { get; init; }

    /// <summary>The longest that an HTTP request waited; null for a service that reads a topic.</summary>
    public TimeSpan? SlowestAnswer { get; init; }

    /// <summary>The main numbers in one line.</summary>
    public override string ToString() => Beside(null);

    /// <summary>The same without the numbers that a sentence has told.</summary>
    internal string Beside(string? told)
    {
        var lost = Lost is { } count ? $"{Count(count)} of {Count(Accepted)}" : "unknown";
        (string Word, long? Inputs)[] others =
        [
            ("stuck", Stuck), ("late", Late), ("duplicated", Duplicated), ("refused", Refused - Unanswered),
            ("unanswered", Unanswered), ("only in other outputs", Diverted),
        ];
        var fates = others.Where(other => other.Inputs > 0).Select(other => $"{other.Word}: {Count(other.Inputs!.Value)}");
        var isLossTold = Lost > 0 && Brevity.Has(told ?? "", $"{lost} accepted");
        var counts = string.Join(", ", isLossTold ? fates : fates.Prepend($"lost: {lost}"));
        return FactText.Sentences(
            counts.Length == 0 ? null : $"Inputs of {Name} {counts}.",
            Accepted == 0 || Brevity.Has(told ?? "", Seconds(LongestWait)) ? null : $"Longest stall: {Seconds(LongestWait)}.",
            Accepted == 0 ? null : $"Own stall: {Seconds(OwnPause)}.");
    }

    /// <returns>Null without a service.</returns>
    internal static ServiceResult? Of(Trial trial)
    {
        if (trial.InputFates is not { } fates)
        {
            return trial.Scenario.Service is { } idle ? new(idle.Name) : null;
        }

        var (states, pauses) = (trial.ServiceStates, trial.ServicePauses);
        return new(states.Service.Name)
        {
            Accepted = fates.Accepted,
            Refused = fates.Inputs.Count - fates.Accepted,
            Unanswered = fates.Inputs.Count(input => input is { Outcome: not Outcome.Ok, Status: null }),
            Lost = ServiceLoss.IsInDoubt(trial, fates) ? null : fates.Lost.Count,
            Stuck = fates.Stuck.Count,
            Late = pauses.Late,
            Diverted = fates.Diverted,
            Duplicated = fates.IsProven && states.OtherWriters is null ? fates.Duplicated.Count : null,
            LongestWait = fates.Waits.Select(wait => wait.Span.Length).DefaultIfEmpty().Max(),
            OwnPause = pauses.Longest,
            Exits = states.Exits.Count,
            Restarts = states.Restarts,
            SlowestAnswer = ServiceAnswers.Requests(trial).Max(request => (TimeSpan?)ServiceAnswers.TimeOf(request)),
        };
    }
}
