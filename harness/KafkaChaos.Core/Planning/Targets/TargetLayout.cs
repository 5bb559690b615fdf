using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>A whole piece of advice: the layout to aim for, and the changes that lead there from today's.</summary>
internal sealed class TargetLayout
{
    private const string WhyThreeSites = "Of two sites, one has at least half of the voters, so its loss stops the quorum. "
        + "And with brokers in only two, you can keep writing or keep every record, not both. "
        + "A witness, which has a voter but no broker, saves only the quorum.";

    private const string WhyReassign = "Kafka moves no replica by itself. The plan counts on one replica in each zone "
        + "(broker.rack), as kafka-reassign-partitions.sh --generate places them.";

    private readonly TargetQuestion _question;

    public TargetLayout(Topology topology, TargetQuestion question)
    {
        // Where nobody has said which zones share a site, each counts as one, and the answer says so.
        Today = topology.AtLaunch with { Unknown = [] };
        _question = question;
        var hasNumbers = question is not { Voters: null, Brokers: null, Replicas: null };
        var isDue = Today.Nodes.Count > 0 && (hasNumbers || question.HarmsAfter(Change.None, Today).Count > 0);
        Changes = isDue ? new TargetSearch(Today, question).Find() : [];
        Result = Change.Of(Changes).Apply(Today);
        Steps = Changes.Count == 0 ? [] : [.. StepsOf(hasZones: !topology.Unknown.Contains(Unit.Zone))];
    }

    public Topology Today { get; }

    public Topology Result { get; }

    public IReadOnlyList<Change> Changes { get; }

    /// <summary>The changes in the order in which to make them, with their side effects, and what they imply.</summary>
    public IReadOnlyList<Change> Steps { get; }

    /// <summary>The single losses of the result, as its plan has them.</summary>
    public List<PlanRow> Losses => field ??= Plans.WithStorage(Result, _question.AcksAfter(Change.Of(Changes)));

    /// <summary>The losses that still do harm, in a sentence; null if there are none.</summary>
    public string? Remainder => Losses.FindAll(row => !LossEffect.IsHarmless(row)) is [_, ..] harmful
        ? $"Even then, you can't lose {new LossNames(Losses, []).Or(harmful)}."
        : null;

    /// <summary>All steps in one sentence; null if nothing does harm, or nothing is known to help.</summary>
    public string? Sentence => Steps.Count == 0
        ? null
        : $"To survive more, {string.Join("; ", Steps.Select(step => Remedies.Clause(step.Remedy)))}.";

    private IEnumerable<Change> StepsOf(bool hasZones)
    {
        var edits = Changes.OfType<NodeEdit>().ToList();
        if (!hasZones && edits.Exists(edit => edit.To is not null))
        {
            // A move between zones that are only assumed would be made up.
            var (voters, brokers) = (Result.Nodes.Count(node => node.CanVote), Result.Brokers.Count());
            var nodes = $"{Plurals.Count(voters, "voter")} and {Plurals.Count(brokers, "broker")}";
            yield return Change.Of(edits) with { Remedy = $"Spread {nodes} over three sites." };
        }
        else if (Result.Zones.Count - Today.Zones.Count is > 0 and var sites)
        {
            var added = sites > 1 ? "a second and a third site" : Today.Zones.DistinctBy(zone => zone.Domain).Count() > 1
                ? "a third site"
                : "a second site";
            yield return Change.InWords($"Add {added}.")! with { Why = WhyThreeSites };
        }

        foreach (var change in WithSideEffects().Where(change => hasZones || change is not NodeEdit { To: not null }))
        {
            yield return change;
        }

        var hasNewRacks = edits.Exists(edit => edit.Before.Concat(edit.After).Any(node => node.IsBroker))
            || Changes.Any(change => change.Parts.Any(part => part is RackAwareness));
        if (hasNewRacks && Today.Exists && Result.Topics.Any(topic => topic.Placement is null))
        {
            yield return Change.InWords("Reassign all partitions.")! with { Why = WhyReassign };
        }
    }

    // A team may take only one step, or stop halfway, so each is tried alone, and after those before it.
    private IEnumerable<Change> WithSideEffects()
    {
        var effects = new SideEffects(Today, _question);
        var lasting = effects.Of(Change.Of(Changes));
        foreach (var (index, change) in Changes.Index())
        {
            var isLast = index == Changes.Count - 1;
            var halfway = isLast ? null : effects.Of(Change.Of(Changes.Take(index + 1)));
            var alone = halfway ?? (index == 0 ? null : effects.Of(change));
            string?[] warnings =
            [
                alone is null || alone == lasting ? null : $" (without the other steps, that makes losing {alone} worse)",
                isLast && lasting is not null ? $" (in all, this makes losing {lasting} worse)" : null,
            ];
            yield return change with { Remedy = $"{change.Remedy.TrimEnd('.')}{string.Concat(warnings)}." };
        }
    }
}
