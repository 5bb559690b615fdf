using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>What <c>advise</c> answers.</summary>
/// <param name="Answer">The changes in one sentence, and then what a reader must know of them.</param>
/// <param name="Changes">Each step to the target, in their order.</param>
/// <param name="Best">The target, and then what it is compared with.</param>
/// <param name="Notes">What holds for the target, one sentence each.</param>
internal sealed record Advice(
    IReadOnlyList<string> Answer, IReadOnlyList<string> Changes, IReadOnlyList<Placement> Best, IReadOnlyList<string> Notes)
{
    /// <summary>The same for a person.</summary>
    internal Document Document { get; private init; } = new();

    /// <param name="topology">Today's, with all zones that may be used.</param>
    /// <param name="target">What was found for it.</param>
    /// <param name="imported">Null if the topology has a file of its own.</param>
    /// <param name="top">How many placements are compared at most.</param>
    public static Advice Of(Topology topology, TargetLayout target, ImportResult? imported, int top)
    {
        var settings = target.Changes.Where(change => change is not NodeEdit).ToList();
        var needsBoth = settings.Count > 0 && settings.Count < target.Changes.Count
            && target.Today.Brokers.Count() == target.Result.Brokers.Count();
        Placement?[] placements =
        [
            Placement.Of("the target", target.Result),
            needsBoth ? Placement.Of("without moving nodes", Change.Of(settings).Apply(target.Today)) : null,
            target.Changes.Count > 0 ? Placement.Of("today", target.Today) : null,
        ];
        var best = placements.OfType<Placement>().Take(top).ToList();
        var unchanged = target.Steps.Count > 0 ? null
            : target.Remainder is null ? "You can lose any one site as it is, so nothing has to change."
            : $"No change is known to help. {target.Remainder}";
        List<string> notes = [.. NotesOf(topology, target)];
        string?[] answer = [unchanged ?? target.Sentence, unchanged is null ? target.Remainder : null, .. notes];
        var reasons = target.Steps.Where(step => step.Why is not null).Select(step => $"{step.Remedy} {step.Why}");
        return new([.. answer.OfType<string>()], PlanDocument.StepsOf(target, imported), best, notes)
        {
            Document = new Document()
                .Paragraph(unchanged)
                .Append(PlanDocument.AdviceOf(target, imported))
                .Table(["zone", "site", "voters", "brokers"], RowsOf(target, hasNames: !topology.Unknown.Contains(Unit.Zone)))
                .Paragraph(notes)
                .Details("why, and what you can lose on the way", Comparison(best).List(reasons)),
        };
    }

    private static IEnumerable<string> NotesOf(Topology topology, TargetLayout target)
    {
        var empty = target.Result.Zones.Select(zone => zone.Name).Except(target.Result.Nodes.Select(node => node.Zone)).ToList();
        if (empty.Count > 0)
        {
            yield return $"The target needs no node in {Plurals.Noun(empty.Count, "zone")} {Names.Zones(empty)}.";
        }

        var caveats = UnknownPlaces.Of(topology with { Unknown = [.. topology.Unknown.Except([Unit.Domain])] });
        foreach (var caveat in topology.Unknown.Contains(Unit.Domain) ? caveats.Prepend(UnknownPlaces.ForAdvice) : caveats)
        {
            yield return caveat;
        }

        foreach (var warning in new VolatileData(topology).Warnings.Concat(new SharedFolders(target.Result).Reasons))
        {
            yield return warning;
        }
    }

    private static IEnumerable<Phrase[]> RowsOf(TargetLayout target, bool hasNames)
    {
        return
            from zone in target.Result.Zones
            let nodes = target.Result.Visible.Where(node => node.Zone == zone.Name).ToList()
            where nodes.Count > 0
            select new Phrase[] { zone.Name, zone.Domain, Cell(nodes.FindAll(node => node.CanVote)), Cell(nodes.FindAll(node => node.IsBroker)) };

        string Cell(List<Node> nodes)
        {
            var known = nodes.Select(node => node.Name).Intersect(target.Today.Nodes.Select(node => node.Name)).ToList();
            var names = nodes.Count > known.Count ? Names.Few(known).Append($"{nodes.Count - known.Count} new") : Names.Few(known);
            return hasNames ? string.Join(", ", names) : Plurals.Count(nodes.Count);
        }
    }

    private static Document Comparison(List<Placement> placements)
    {
        return new Document().Table(
            ["sites that you can lose", "quorum lives", "writes go on", "records safe"],
            placements.Select(placement => new Phrase[]
            {
                placement.Name,
                Sites(placement, loss => loss.Quorum),
                Sites(placement, loss => loss.Writable),
                Sites(placement, loss => loss.PowerSafe),
            }));

        static Phrase Sites(Placement placement, Func<LossAnswer, bool> holds) => placement.Domains.Where(holds).ToList() switch
        {
            [] => new("none", Emphasis.Bad),
            var some when some.Count == placement.Domains.Count => new("any", Emphasis.Good),
            var some => new($"only {Names.Or(some.Select(loss => loss.Lost))}", Emphasis.Doubtful),
        };
    }
}
