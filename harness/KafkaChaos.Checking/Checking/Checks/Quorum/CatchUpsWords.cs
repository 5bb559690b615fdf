using KafkaChaos.Histories;
using KafkaChaos.Planning;
using static KafkaChaos.Model.Plurals;

namespace KafkaChaos.Checking;

/// <summary>The words of <see cref="CatchUps"/>.</summary>
internal static class CatchUpsWords
{
    public static Property Row => Property.Row(CatchUps.Property, "ways of catching up", CheckRank.Unranked,
        PassNeed.OwnProof, ExcusedBy.Nothing, CheckTraits.OnlyAtEnd,
        "ZooKeeper's servers caught up in the ways that the result names.", CatchUps.Check, Describe);

    public static Finding Describe(CatchUpsFact fact, Trial trial)
    {
        var names = fact.Ways.Select(way => $"a {NameOf(way)}").ToList();
        if (fact.NotTested)
        {
            var missed = Names.Or(names);
            return fact.Say($"No ZooKeeper server caught up by {missed}.") with { Note = $"Not tested: a catch-up by {missed}" };
        }

        var byWay = fact.Lines.ToLookup(line => line.Sign);
        var counts = Names.And(fact.Ways.Select(way => Count(byWay[way].Count(), NameOf(way))));
        Figure[] figures = [.. fact.Ways.Select(way => new Figure($"by a {NameOf(way)}", byWay[way].Count(), "times"))];
        var evidence =
            from line in fact.Lines.DistinctBy(line => line.Sign)
            select new Evidence(line.At, $"log of {line.Node}", line.Text) { On = [line] };
        return fact.Say($"ZooKeeper's servers caught up by {counts}.", figures, evidence) with
        {
            Note = $"Servers caught up by {Names.And(names)}",
        };
    }

    private static string NameOf(LogSign way) => way switch
    {
        LogSign.CatchUpByDiff => "difference",
        LogSign.CatchUpByTruncation => "truncation",
        _ => "snapshot",
    };
}
