using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>The one place that excuses what checks object to, and that has the words for it.</summary>
internal sealed class Excuses(Trial trial, ExcusedBy allowed)
{
    private readonly Timeline _timeline = trial.Timeline;

    /// <summary>Weighs each objection by itself, so that an excused one hides no other, and words the rest.</summary>
    public Finding Apply(Fact fact, Func<Fact, Finding> describe)
    {
        var accepted = fact.Objections.Select(objection => AcceptedOutageOf(objection, fact)).ToList();
        if (accepted.Count > 0 && !accepted.Contains(null))
        {
            return AsAccepted(describe(fact), fact, accepted.OfType<AcceptedHarm>());
        }

        var byIsAcceptedLoss = fact.Objections.Where((_, index) => accepted[index] is null).ToLookup(IsAcceptedLoss);
        var byIsPredicted = byIsAcceptedLoss[false].ToLookup(IsPredicted);
        var weighed = (
            from objection in byIsPredicted[false]
            let doubt = OfHostExit(objection) ?? OfProof(objection) ?? OfBusyMachine(objection)
            let left = doubt is null ? objection : objection with { Verdict = Verdict.Inconclusive }
            orderby left.Verdict descending, doubt is null
            select (Objection: left, Doubt: doubt)).ToList();
        var finding = describe(fact with { Objections = weighed.ConvertAll(entry => entry.Objection) });
        if (finding.Verdict == Verdict.Inconclusive && weighed is [{ Doubt: { } deciding }, ..])
        {
            var but = fact.Verdict == Verdict.Failed ? $" But {deciding.Clause}." : "";
            finding = finding.For(deciding.Reason) with
            {
                Statement = finding.Statement + but,
                Figures = [.. finding.Figures, .. deciding.Figures],
            };
        }

        if (TopicsOf(byIsPredicted[true]) is { } twins)
        {
            finding = LeaveOut(finding, $"the predicted outage of {twins}");
        }

        return TopicsOf(byIsAcceptedLoss[true]) is { } losing
            ? LeaveOut(finding, $"the accepted loss in {losing}") with { Note = $"The loss of records in {losing} is accepted" }
            : finding;
    }

    private static string? TopicsOf(IEnumerable<Objection> objections) =>
        objections.Select(objection => objection.Topic!).Distinct().ToList() is [_, ..] topics ? Names.Some(topics) : null;

    private static Finding LeaveOut(Finding finding, string what) =>
        finding with { Statement = $"{finding.Statement} The verdict leaves out {what}.", Measured = null };

    // The finding still says what happened, but has no limit that it broke, and no remedy.
    private static Finding AsAccepted(Finding told, Fact fact, IEnumerable<AcceptedHarm> lines)
    {
        var statement = $"{told.Statement} That is accepted: {Names.And(lines.Select(line => $"{line}").Distinct())}.";
        return new(told.Property, Verdict.Passed, statement, told.Figures, told.Evidence)
        {
            Fact = fact with { Verdict = Verdict.Passed, Objections = [] },
        };
    }

    // A derived limit has room for the predicted outage already, so only a stated one needs the excuse.
    private AcceptedHarm? AcceptedOutageOf(Objection objection, Fact fact)
    {
        if (!allowed.HasFlag(ExcusedBy.Accepted) || trial.Scenario.Expect.Accepted.Count == 0)
        {
            return null;
        }

        var isStated = (fact with { Objections = [objection] }).IsLimitStated;
        return isStated ? trial.AcceptedOutages.Covering(objection) : null;
    }

    private bool IsAcceptedLoss(Objection objection) =>
        allowed.HasFlag(ExcusedBy.Accepted)
        && objection is { Harm: HarmKind.Loss, Topic: { } topic }
        && trial.AcceptedLosses.Topics.Contains(topic);

    private bool IsPredicted(Objection objection) =>
        allowed.HasFlag(ExcusedBy.Twin)
        && trial.Scenario.Topology.Topics.Any(topic => topic.IsTwin && topic.Name == objection.Topic)
        && new PredictedHarm(trial).IsOutage(objection);

    private Doubt? OfHostExit(Objection objection)
    {
        if (!allowed.HasFlag(ExcusedBy.HostExit)
            || objection is not { Harm: HarmKind.Outage or HarmKind.Delay, When: var (from, to) })
        {
            return null;
        }

        // An exit explains nothing if the limit had been broken before it, or if an undo had already been needed.
        var undone = objection.Subject is Incident { Undo.Requested: var undo } && undo > from ? undo : to;
        var until = Span.Earlier(to, (from + objection.Limit) ?? undone);
        var relevance = new ExitRelevance(trial, (objection as StallObjection)?.Stall);
        var exit = trial.Casualties.Of(from, until, allowed.HasFlag(ExcusedBy.AnyHostExit) ? null : relevance.Needed);
        return exit is null ? null : new(exit.Cause.TrimEnd('.'), exit);
    }

    private Doubt? OfProof(Objection objection)
    {
        if (!allowed.HasFlag(ExcusedBy.NoProof) || objection.Premise is not var (fault, nodes))
        {
            return null;
        }

        var doubts =
            from node in nodes
            let loss = _timeline.Strikes.LastOrDefault(loss => loss.Requested.At <= fault.Requested && loss.Hit(node))
            let gap = loss is null ? null : new BiteEvidence(trial, _timeline).Doubt(loss, node)?.Clause()
            where gap is not null
            select new Doubt(gap, new($"It is not proven that the {loss.Name} took effect: {gap}.", Reason.Again)
            {
                Gist = $"It is not proven that the {MetadataText.Briefly(loss)} took effect.",
            });
        return doubts.FirstOrDefault();
    }

    private Doubt? OfBusyMachine(Objection objection)
    {
        if (!allowed.HasFlag(ExcusedBy.BusyMachine)
            || objection is not { Harm: HarmKind.Delay, When: { } wait }
            || _timeline.Starvation.Behind(wait, objection.Limit, objection.AtLeast, TimerIn(objection, wait)) is not { } starved)
        {
            return null;
        }

        var clause = Starvation.Clause(starved);
        return new(clause, Reason.Overloaded(Names.Sentence(clause)), FindingText.Figure("starved", starved));
    }

    /// <summary>Of the timers that a client had to outlast, the one that covers most of its wait; null without any.</summary>
    private Span? TimerIn(Objection objection, Span wait)
    {
        var pieces = objection is StallObjection { Stall: { } stall } ? trial.StallExplainer.Explain(stall).Pieces : [];
        return pieces.Select(piece => piece.Blocker.Timer).MaxBy(timer => timer?.Overlap(wait));
    }

    /// <summary>Why harm may not be the cluster's failure.</summary>
    private sealed record Doubt(string Clause, Reason Reason, params IReadOnlyList<Figure> Figures);
}
