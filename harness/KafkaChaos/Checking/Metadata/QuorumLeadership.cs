using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>No two members lead in one epoch.</summary>
internal sealed class QuorumLeadership : IChecker
{
    private const string Property = "quorum-leadership";

    public IEnumerable<Finding> Check(Trial trial)
    {
        // A single voter has nobody to lead beside it.
        if (QuorumRules.VotersOf(trial.Scenario.Topology).Count() < 2)
        {
            return [];
        }

        var timeline = Timeline.Of(trial);
        var terms = timeline.Roles.GroupBy(role => (role.Node, Term: timeline.Modes.SinceWhen(role.At))).SelectMany(roles => Terms(roles, timeline, roles.Key.Term)).Where(term => term.Epoch is not null).ToList();
        if (terms.Count == 0)
        {
            return [FindingText.Inconclusive(Property, "KafkaChaos saw no quorum leader with its epoch.").For(RunCauses.Of(trial.History) ?? new("No member said that it leads.", Reason.Again))];
        }

        var clash = terms.GroupBy(term => (term.Quorum, term.Epoch)).FirstOrDefault(epoch => epoch.DistinctBy(term => term.Node).Count() > 1);
        var evidence = (clash ?? terms.AsEnumerable()).Select(term => new Evidence(term.At, timeline.SourcesAt(term.At).RoleOf(term.Node), $"leader, {FindingText.Epoch(term.Epoch)}") { On = [.. term.Looks] });
        var both = LongestAtOnce(terms);
        Figure[] figures = [new("epochs", terms.DistinctBy(term => (term.Quorum, term.Epoch)).Count(), "epochs"), FindingText.Figure("two at once", both)];
        if (clash is not null)
        {
            var nodes = clash.Select(term => term.Node).Distinct().ToList();
            var statement = $"{FindingText.List(nodes)} all led in epoch {clash.Key.Epoch}.";

            // An ensemble without data counts its epochs anew.
            var empty = EmptyEnsemble.Of(trial);
            var reason = clash.Min(term => term.At) < empty?.At ? empty.Reason : null;
            return [FindingText.Failed(Property, statement, figures, evidence).For(reason) with { Nodes = nodes }];
        }

        // A voter that nobody polled may have led beside the others.
        var voters = timeline.Roles.Select(role => role.Node).ToHashSet();
        if (timeline.ObserverGaps is { IsKnown: true } gaps && gaps.Blind.Find(gap => voters.Contains(gap.Observer)) is { } blind)
        {
            var reason = RunCauses.Of(trial.History) ?? Reason.Overloaded("A second leader in that time would have gone unseen.");
            return [FindingText.Inconclusive(Property, $"KafkaChaos did not poll {blind}.", figures, evidence).For(reason)];
        }

        var leaders = FindingText.List(terms.OrderBy(term => term.At).Select(term => $"{term.Node} in {term.Epoch}"));
        var atOnce = both > TimeSpan.Zero
            ? $" Two believed that they led for {FindingText.Seconds(both)}, as an old leader may until its timeout."
            : "";
        return [FindingText.Passed(Property, $"Each epoch had one leader: {leaders}.{atOnce}", figures, evidence)];
    }

    /// <summary>A term's first look may still show the epoch before, so its highest counts.</summary>
    /// <param name="roles">Of one member.</param>
    /// <param name="timeline">Of the run.</param>
    /// <param name="quorum">Since when the metadata was with its quorum.</param>
    private static IEnumerable<Term> Terms(IEnumerable<MemberRole> roles, Timeline timeline, TimeSpan quorum)
    {
        MemberRole? began = null;
        MemberRole? highest = null;
        foreach (var role in roles)
        {
            // A look at KRaft shows the epoch of its own moment: then another epoch is another term.
            if (began is not null && (role.Mode != MemberMode.Leader || (timeline.Modes.At(role.At) == MetadataMode.KRaft && role.Epoch != highest!.Epoch)))
            {
                yield return new Term(quorum, began, role.Since, highest!);
                (began, highest) = (null, null);
            }

            if (role.Mode == MemberMode.Leader)
            {
                began ??= role;
                highest = highest?.Epoch is null || role.Epoch > highest.Epoch ? role : highest;
            }
        }

        if (began is not null)
        {
            yield return new Term(quorum, began, timeline.End, highest!);
        }
    }

    /// <summary>How long two members certainly led at once, at the longest.</summary>
    private static TimeSpan LongestAtOnce(List<Term> terms)
    {
        var shared = from one in terms
                     from other in terms
                     where string.CompareOrdinal(one.Node, other.Node) < 0
                     select (one.Until < other.Until ? one.Until : other.Until) - (one.At > other.At ? one.At : other.At);
        return shared.Append(TimeSpan.Zero).Max();
    }

    /// <param name="Quorum">Another one counts its epochs by itself.</param>
    /// <param name="Began">The first look that saw it lead.</param>
    /// <param name="Until">The begin of the last one that still did.</param>
    /// <param name="Highest">The look that saw its highest epoch.</param>
    private sealed record Term(TimeSpan Quorum, MemberRole Began, TimeSpan Until, MemberRole Highest)
    {
        public string Node => Began.Node;

        public TimeSpan At => Began.At;

        /// <summary>Null where it was not seen.</summary>
        public long? Epoch => Highest.Epoch;

        public IEnumerable<MemberRole> Looks => [Began, Highest];
    }
}
