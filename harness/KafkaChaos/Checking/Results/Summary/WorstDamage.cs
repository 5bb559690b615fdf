using KafkaChaos.Model;
using static KafkaChaos.Model.Durations;

namespace KafkaChaos.Checking;

/// <summary>The worst that a run's clients suffered, whether the scenario expected it or not.</summary>
/// <param name="Sentence">What it was.</param>
/// <param name="Reason">Null if the history doesn't show why.</param>
/// <param name="Stall">Null unless it is a stall.</param>
internal sealed record WorstDamage(string Sentence, Reason? Reason, ExplainedStall? Stall = null)
{
    /// <summary>Whether a client still waited at the end of the run.</summary>
    public bool IsOpen => Stall?.Stall is { IsOpen: true, Kind: not StallKind.Quorum };

    /// <summary>A sentence about other damage that came with it; null if none did.</summary>
    public string? Besides { get; private init; }

    public bool IsLoss { get; private init; }

    /// <returns>Null if nothing was lost, and no client waited for longer than a failover takes.</returns>
    public static WorstDamage? Of(Trial trial)
    {
        var (losses, text) = (LossReasons.OfAll(trial), new DamageText(trial));
        if (losses.Records > 0)
        {
            var records = Plurals.Count(losses.Records, "acknowledged record");
            return new($"{records} {Plurals.Agree(losses.Records, "was", "were")} lost.", losses.Reason) { IsLoss = true };
        }

        if (text.Headline is { } headline)
        {
            return new(headline, text.OutageReason);
        }

        return OfStalls(trial) ?? (text.Outage is { } outage ? new(outage, text.OutageReason) : null);
    }

    /// <returns>Null if no stall was damage.</returns>
    public static WorstDamage? OfStalls(Trial trial)
    {
        var outcomes = Outcomes.Of(trial);
        if (outcomes.Worst is not { } worst)
        {
            return null;
        }

        var lostQuorum = worst.Stall.Kind != StallKind.Quorum && outcomes.QuorumLostAt.Count > 0;
        var repeats = StandstillText.Repeats(trial, worst.Stall.Kind);
        return new(Describe(trial, worst, outcomes.Damage), worst.Reason, worst)
        {
            Besides = lostQuorum ? FactText.Sentences(repeats, "The quorum was lost.") : repeats,
        };
    }

    public static string Describe(Trial trial, ExplainedStall worst, IReadOnlyList<ExplainedStall> all)
    {
        var stall = worst.Stall;
        var meanwhile = all.Where(other => other.Stall.Kind == stall.Kind && other.Stall.Span.Contains(stall.Span.Middle)).ToList();
        var together = meanwhile.ConvertAll(other => other.Stall);
        var length = stall.Kind == StallKind.Write ? Longest(meanwhile.ConvertAll(other => other.Length)) : Seconds(worst.Length);
        var what = stall.Kind switch
        {
            StallKind.Write => $"{Writing(trial, together)} stopped for",
            StallKind.SlowWrite => $"{Writing(trial, together)} was late by up to",
            StallKind.Read => $"{Reading(together)} stopped for",
            StallKind.Service => $"Inputs of {stall.Client} waited for",
            StallKind.Commit => $"Committing by {stall.Client} stopped for",
            _ when Outcomes.Of(trial).QuorumLostAt.Count > 0 => "The quorum was lost for",
            _ => "The quorum accepted no write for",
        };
        var end = (stall.IsOpen, Outcomes.Of(trial).UndoOf(stall)) switch
        {
            (true, _) => ", and was not back when the run ended.",
            (_, not null) when stall.Kind == StallKind.Quorum => ".",
            (_, { } undo) => $", and came back only after {undo.Name}.",
            _ => $". An ordinary failover takes up to {Seconds(worst.Ordinary)}.",
        };
        return $"{what} {length}{end}";
    }

    private static string Reading(List<Stall> stalls) =>
        $"Reading by {LimitText.NamedOrCounted(stalls.Select(stall => stall.Client), "consumer")}";

    private static string Writing(Trial trial, List<Stall> stalls) =>
        stalls.DistinctBy(stall => (stall.Client, stall.Partition)).Count() == ProducerPauses.Of(trial, out _).Count
            ? "All writing"
            : $"Writing to {LimitText.NamedOrCounted(stalls.Select(stall => $"{stall.Partition}"), "partition")}";
}
