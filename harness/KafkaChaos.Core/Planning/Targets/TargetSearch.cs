using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>Finds the layout with the fewest moves of nodes that does least harm, as the planner judges it.</summary>
/// <param name="today">Without spare nodes.</param>
/// <param name="question">What it must survive.</param>
internal sealed class TargetSearch(Topology today, TargetQuestion question)
{
    /// <summary>All that has to change: the nodes first.</summary>
    public List<Change> Find()
    {
        // With nodes in the wrong places, the rules don't get to every setting. A gate may need only that setting.
        var widest = WithSettings(Start(Unit.Domain, spreadsVoters: true, BrokerSpread.OneZoneEach), []);
        var settings = widest.FindAll(change => !IsDemanded(change) && !change.Parts.Any(part => part is MachineSpread));
        var least = HarmsAfter(widest).Count;
        var starts =
            from spread in Enum.GetValues<BrokerSpread>()
            from spreadsVoters in (bool[])[false, true]
            select Start(question.Unit, spreadsVoters, spread);
        var best = starts.DistinctBy(start => string.Join(' ', start.Select(change => change.Remedy)))
            .OrderBy(start => start.OfType<NodeEdit>().Sum(edit => edit.Count))
            .Select(start => WithSettings(start, settings))
            .FirstOrDefault(changes => HarmsAfter(changes).Count <= least, widest);
        return Needed(best);
    }

    private bool IsDemanded(Change change) => change is NodeEdit or PlainMajority || change == question.Replicas;

    private HashSet<(HarmSubject Subject, PlaceHarm Harm)> HarmsAfter(IEnumerable<Change> changes) =>
        question.HarmsAfter(Change.Of(changes), today);

    private List<Change> Start(Unit unit, bool spreadsVoters, BrokerSpread spread)
    {
        var changes = NodePlacer.Place(today, question with { Unit = unit }, spreadsVoters, spread);
        return question.Replicas is { } replicas && today.Topics.Any(replicas.Changes) ? [.. changes, replicas] : changes;
    }

    // Follows the rules until they advise nothing new.
    private List<Change> WithSettings(List<Change> start, List<Change> known)
    {
        var changes = start.ToList();
        var layout = Change.Of(start).Apply(today);
        while (known.Concat(PlanChanges.OfSettings(layout, question.Acks)).FirstOrDefault(IsNew) is { } next)
        {
            changes.Add(next);
            layout = next.Apply(layout);
        }

        return changes;

        bool IsNew(Change change) => changes.TrueForAll(taken => taken.Remedy != change.Remedy)
            && (CountIn(change) is null || (question.Replicas is null && layout.Brokers.Count() >= NodeSpread.Sites));
    }

    // Leaves out each change, and each topic of a change, without which no more harm is done.
    private List<Change> Needed(List<Change> all)
    {
        var changes = all.ToList();
        var remaining = HarmsAfter(changes);
        foreach (var change in all.Where(change => !IsDemanded(change)))
        {
            var without = HarmsAfter(changes.Where(other => !ReferenceEquals(other, change)));
            var place = changes.FindIndex(other => ReferenceEquals(other, change));
            if (without.IsSubsetOf(remaining))
            {
                changes.RemoveAt(place);
            }
            else if (CountIn(change) is { } count)
            {
                var helped = without.Except(remaining).Select(harm => harm.Subject).ToHashSet();
                var topics = today.Topics.Where(topic => count.Changes(topic) && helped.Contains(HarmSubject.Topic(topic.Name)));
                changes[place] = PlanChanges.UsualReplicas(today, [.. topics]) ?? change;
            }
        }

        return changes;
    }

    private static ReplicaCount? CountIn(Change change) => change.Parts.OfType<ReplicaCount>().FirstOrDefault();
}
