using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>What a plan comes to: what you can lose, and what you can't.</summary>
internal static class PlanAnswer
{
    // Whoever reads only a few lines must have read it.
    private const int MostEffects = 2;

    /// <returns>One sentence each; empty where there is nothing to lose.</returns>
    public static IReadOnlyList<string> Of(Topology topology, IReadOnlyList<PlanRow> rows, IReadOnlyList<PlanCount> counts)
    {
        var names = new LossNames(rows, counts);
        var you = topology.UnknownValues.HasAny(Deciding.Zones) ? "In the assumed zones, you" : "You";
        var harmless = rows.Where(LossEffect.IsHarmless).ToList();
        if (harmless.Count == rows.Count)
        {
            return rows.Count == 0
                ? []
                : [$"{you} can lose {names.Or(rows, names.Harmless())}. {Goes(rows[0])}", .. Transactions(names, rows)];
        }

        var single = rows.Where(row => row.Kind == LossKind.Single).ToList();
        return
        [
            .. harmless.Count == 0 ? [] : new[] { $"{you} can lose {names.Or(harmless, names.Harmless())}." },
            .. CertainFirst(topology, single).SelectMany(some => Stops(names, some, MostEffects)),
            .. Transactions(names, single),
            .. Records(names, single),
            .. Several(counts, LossKind.Pair, "Two losses at once", "pairs of"),
            .. Several(counts, LossKind.WhileRestarting, "A loss while another node restarts", "losses of"),
        ];
    }

    /// <summary>The answer in at most three lines, and what it rests on.</summary>
    /// <param name="topology">What is planned.</param>
    /// <param name="rows">Its single losses.</param>
    /// <param name="withoutZone">The nodes whose zones are assumed, if those of the others are known.</param>
    public static IReadOnlyList<string> Headline(
        Topology topology, IReadOnlyList<PlanRow> rows, IReadOnlyList<string> withoutZone)
    {
        var names = new LossNames(rows, []);
        var running = rows.Where(row => LossEffect.Stops(row) is null).ToList();
        var lines = new List<string>();
        var hasZones = !topology.UnknownValues.HasAny(Deciding.Zones);
        var isOpen = !hasZones && rows.Count > 0 && rows.Except(running).All(row => row.Unit is Unit.Zone or Unit.Domain);
        if (isOpen)
        {
            var reason = withoutZone.Count == 0
                ? "nothing shows that the nodes are spread over zones"
                : $"nothing says where {Names.Some(withoutZone)} {Plurals.Agree(withoutZone.Count, "is", "are")}";
            lines.Add($"Can't tell what the loss of a zone does: {reason}.");
        }
        else if (hasZones && running.Count > 0)
        {
            var limit = running.TrueForAll(LossEffect.IsHarmless) ? "" : ", and reading and writing go on";
            var subject = topology.Unconfirmed.Count > 0 ? "With the assumed values, you" : "You";
            lines.Add($"{subject} can lose {names.Or(running)}{limit}.");
        }

        var you = isOpen ? "In the assumed zones, you" : "You";
        var stops = CertainFirst(topology, rows).Select(some => string.Join(' ', Stops(names, some, mostEffects: 1, you)));
        lines.AddRange(stops.Where(line => line.Length > 0).Take(1));
        lines.AddRange(Records(names, rows).Take(1));
        if (rows.Count > 0 && rows.All(LossEffect.IsHarmless))
        {
            lines.Add(hasZones ? Goes(rows[0]) : $"In the assumed zones, you can lose {names.Or(rows)}.");
        }

        if (UnknownPlaces.Condition(topology, promisesSomething: running.Count > 0) is not { } condition)
        {
            return lines;
        }

        return lines.Count < 3 ? [.. lines, condition] : [$"{lines[0]} {lines[1]}", lines[2], condition];
    }

    // The loss of a machine is certain, and must not hide behind the name of a zone that is only assumed.
    private static IEnumerable<IReadOnlyList<PlanRow>> CertainFirst(Topology topology, IReadOnlyList<PlanRow> rows) => rows
        .GroupBy(row => topology.Unknown.Contains(Unit.Zone) && row.Unit is Unit.Zone or Unit.Domain)
        .OrderBy(areAssumed => areAssumed.Key)
        .Select(some => some.ToList());

    private static IEnumerable<string> Several(IReadOnlyList<PlanCount> counts, LossKind kind, string what, string many)
    {
        var worse = counts.Where(count => count.Kind == kind && count.Losses > count.SaidByParts)
            .Select(count => FormattableString.Invariant($"{count.Losses - count.SaidByParts:N0} of {count.Losses:N0} {many} {count.Unit.Noun()}s")).ToList();
        return worse.Count == 0 ? [] : [$"{what} can do more damage than each alone: {Names.And(worse)}."];
    }

    // The largest first.
    private static IEnumerable<string> Stops(
        LossNames names, IReadOnlyList<PlanRow> rows, int mostEffects, string you = "You")
    {
        var effects = rows.Select(row => (Row: row, Effect: LossEffect.Stops(row))).Where(one => one.Effect is not null)
            .OrderByDescending(one => one.Row.Unit.Size())
            .GroupBy(one => one.Effect, one => one.Row).ToList();
        foreach (var effect in effects.Take(mostEffects))
        {
            yield return $"{you} can't lose {names.NotEvenOne([.. effect])}: {effect.Key}.";
        }

        if (effects.Count > mostEffects)
        {
            yield return $"Nor can you lose {names.Or([.. effects.Skip(mostEffects).SelectMany(effect => effect)])}.";
        }
    }

    /// <summary>Says where only transactions stop. Whoever uses none need not care, so they stand apart.</summary>
    public static IEnumerable<string> Transactions(LossNames names, IReadOnlyList<PlanRow> rows)
    {
        var ended = rows.Where(row => row is { Transactions: { Answer: not Answer.Yes }, Topics.Count: > 0 } && LossEffect.Stops(row) is null).ToList();
        return ended.Count == 0 ? [] : [$"Transactions can stop without {names.Or(ended)}."];
    }

    private static IEnumerable<string> Records(LossNames names, IReadOnlyList<PlanRow> rows)
    {
        var killed = rows.Where(row => LossEffect.LosesRecords(row, byKill: true)).ToList();
        if (killed.Count > 0)
        {
            yield return $"Acknowledged records can be lost if {names.Or(killed)} fails.";
        }

        var dark = rows.Except(killed).Where(row => LossEffect.LosesRecords(row, byKill: false)).ToList();
        if (dark.Count > 0)
        {
            yield return $"Acknowledged records can be lost if {names.Or(dark)} loses power.";
        }
    }

    private static string Goes(PlanRow row) => row switch
    {
        { Topics.Count: > 0 } => "If all replicas are in sync, reading and writing go on, and no acknowledged record is lost.",
        { Groups: not null } => "The quorum and consumer groups go on.",
        _ => "The quorum survives.",
    };
}
