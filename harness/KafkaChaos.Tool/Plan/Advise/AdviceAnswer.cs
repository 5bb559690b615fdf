namespace KafkaChaos.Planning;

/// <summary>What an advice comes to: the best placement, what you can then lose, what you can't, and what else would help.</summary>
internal static class AdviceAnswer
{
    /// <returns>One sentence each.</returns>
    public static IReadOnlyList<string> Of(Placement best, Placement? witnessed)
    {
        var safe = best.Domains.Where(loss => loss is { Writable: true, PowerSafe: true }).ToList();
        return
        [
            $"Put {Shares(best.Shares)}.",
            .. safe.Count == 0 ? [] : new[] { $"Then you can lose {Any(safe, best)}{(safe.Count == best.Domains.Count ? ": writing goes on, and no acknowledged record is lost" : "")}." },
            .. Failing(best, loss => !loss.Quorum, lost => $"You can't lose {lost}: the quorum is lost, and writes stop."),
            .. Failing(best, loss => loss is { Quorum: true, Writable: false }, lost => $"You can't lose {lost}: some partitions can't be written."),
            .. Failing(best, loss => !loss.PowerSafe, lost => $"Acknowledged records can be lost if {lost} loses power."),
            .. witnessed is null ? best.Domains.Count == 1 ? ["To survive more, use three sites."] : Array.Empty<string>()
                : [$"To survive more, use a third site. With one of the voters there, the quorum survives the loss of {Any([.. witnessed.Domains.Where(loss => loss.Quorum)], witnessed)}."],
        ];
    }

    /// <summary>Such as <c>1 voter and 1 broker in each of zones a, b and c; 1 voter in zone d</c>.</summary>
    public static string Shares(IReadOnlyList<ZoneShare> shares) => string.Join("; ", shares
        .Where(share => share.Voters + share.Brokers > 0)
        .GroupBy(share => (share.Voters, share.Brokers), share => share.Zone)
        .Select(alike => $"{Names.And(new[] { Count(alike.Key.Voters, "voter"), Count(alike.Key.Brokers, "broker") }.OfType<string>())} in {(alike.Count() > 1 ? "each of zones" : "zone")} {Names.Zones(alike)}"));

    private static string? Count(int number, string one) => number == 0 ? null : $"{number} {one}{(number == 1 ? "" : "s")}";

    private static string Any(List<LossAnswer> some, Placement all) =>
        some.Count == all.Domains.Count && some.Count > 1 ? "any one site" : Names.Or(some.Select(loss => $"site {loss.Lost}"));

    private static IEnumerable<string> Failing(Placement best, Func<LossAnswer, bool> fails, Func<string, string> sentence)
    {
        var lost = best.Domains.Where(fails).ToList();
        return lost.Count == 0 ? [] : [sentence(Any(lost, best))];
    }
}
