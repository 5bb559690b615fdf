using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>The planner's predictions for one fault, and what the run showed of them.</summary>
/// <param name="Loss">The fault.</param>
/// <param name="Window">The time in which they had to hold.</param>
/// <param name="Cells">All predictions.</param>
internal sealed record PredictionsFact(NodeLoss Loss, Span Window, IReadOnlyList<SurvivalCell> Cells)
    : Fact(Survival.Property, Verdict.Passed)
{
    /// <summary>What needed an undo, although the scenario demands that the cluster recovers by itself.</summary>
    public required IReadOnlyList<SurvivalCell> Damage { get; init; }

    /// <summary>The predictions that were wrong, the certain ones first.</summary>
    public required IReadOnlyList<SurvivalCell> Refuted { get; init; }

    /// <summary>The line that lets this fault cause an outage; null if there is none.</summary>
    public AcceptedHarm? Accepted { get; init; }

    /// <summary>The plan's answers for this fault of which the run showed nothing.</summary>
    public required IReadOnlyList<(PlanColumn Column, Answer Answer)> Untested { get; init; }
}

/// <summary>Producers, consumers or the quorum waited for an undo, although no prediction covers that.</summary>
internal sealed record UndoNeededFact() : Fact(Survival.Property, Verdict.Inconclusive);

/// <summary>In a running cluster, no client waited for an undo.</summary>
internal sealed record NoUndoNeededFact() : Fact(Survival.Property, Verdict.Passed);

/// <summary>
/// What <c>plan</c> predicts for each fault came true before the undo or the next fault: the quorum accepts writes,
/// partitions that lost replicas have a live leader at the end, records to them are acknowledged, and groups and
/// transactions whose coordinator's partition lost a replica commit. The prediction uses the actual placement. The
/// finding names each of these columns of the plan that was not tested.
/// <see href="checks.md#controller"><c>controller</c></see> and <see href="checks.md#lost"><c>lost</c></see> have the
/// other columns.
/// <list type="bullet">
/// <item><b>Predicted to survive:</b> must happen within the limit. A producer must have had acknowledgements before
/// the fault.</item>
/// <item><b>Predicted to stop:</b> must stop when the fault must have been noticed: after a session and 1.5 ticks, and
/// <c>syncLimit</c> ticks more if nodes became unresponsive. Fewer than three acknowledgements are inconclusive.
/// Isolated nodes may continue alone, so they are not tested.</item>
/// </list>
/// <para>With <c>expect: { recovers-by-itself: true }</c>, whatever needs an undo fails, even if it was predicted to
/// stop, and also within a restart. If a step undoes a fault while a failover or a client's timeout still runs, or
/// before a predicted outage has begun, the expectation is not tested. This expectation is the default when <c>run</c>
/// breaks a <see href="running-clusters.md#break">running cluster</see>. There, only this is judged, because the quorum
/// isn't seen.</para>
/// <para>Partitions are tested only if their ISR was full, the quorum should survive, and no other node was slow or
/// stalled, isolated from clients or ended by itself. Faults that missed a node or ended unnoticed test nothing.
/// <c>expect:</c> may contradict a prediction.</para>
/// </summary>
/// <group>The cluster</group>
/// <pass>
/// With <c>recovers-by-itself</c>, a fault that counts, and one that ends by itself, lasts 2 s, or lets every partition
/// take a write.
/// </pass>
/// <events>Those of <c>quorum</c>, <c>leaders</c> and <c>availability</c>; <c>replica-assignment</c>.</events>
internal static class Survival
{
    public const string Property = "survival";

    public static IEnumerable<Fact> Check(Trial trial)
    {
        var (timeline, mustRecover) = (Timeline.Of(trial), trial.Scenario.Expect.RecoversByItself);
        if (timeline.IsWatched && (trial.IsChangedByOthers || !mustRecover))
        {
            return [];
        }

        List<Fact> facts = [.. timeline.Strikes.Select(loss => Measure(trial, loss)).OfType<PredictionsFact>()];

        // Predictions cover neither reading, nor restarts, nor faults that leave every node in the cluster.
        if (mustRecover && !facts.Exists(fact => fact.Objections.Any(IsInexcusable)))
        {
            // A failover that an undo has cut short is no outage, but a longer wait would test it. A restart has no wait.
            var waits = Standstills.Of(trial).All
                .Where(wait => wait.IsOutage || wait.Undo.Within is null)
                .Where(wait => !AcceptedOutages.Of(trial).Covers(wait));
            facts.AddRange(waits.GroupBy(wait => wait.Stall.Kind).Select(OfStandstills));
        }

        var isUntroubled = timeline.IsWatched && facts.Count == 0 && timeline.Strikes.Count > 0;
        return isUntroubled ? [new NoUndoNeededFact()] : facts;
    }

    /// <returns>Null if the run showed nothing of the predictions.</returns>
    private static PredictionsFact? Measure(Trial trial, NodeLoss loss)
    {
        var measured = new SurvivalCells(trial, loss);
        var cells = measured.All();
        if (Timeline.Of(trial).IsWatched)
        {
            // From outside, the quorum is unknown, so only what has too few replicas can be predicted.
            cells.RemoveAll(cell => cell.Predicted || cell.Survived == true);
        }

        // An accepted outage must still go as predicted.
        var accepted = AcceptedOutages.Of(trial).Covering(loss);
        var damage = trial.Scenario.Expect.RecoversByItself && accepted is null ? cells.FindAll(NeedsUndo) : [];
        if (damage.Count == 0 && cells.TrueForAll(cell => cell.Survived is null))
        {
            return null;
        }

        List<SurvivalCell> refuted = [.. cells.Where(cell => cell.IsRefuted).OrderBy(cell => cell.IsThin)];
        var objected = (damage.Count > 0 ? damage : refuted).OrderBy(UrgencyOf);
        return new(loss, measured.Window, cells)
        {
            Damage = damage,
            Refuted = refuted,
            Accepted = accepted,
            IsLimitStated = damage.Count > 0,
            Untested = PlanColumns.Untested(trial, loss, cells),
            Objections = [.. objected.Select(cell => ObjectTo(cell, measured.Window.To))],
        };
    }

    private static (int Kind, TimeSpan Brevity) UrgencyOf(SurvivalCell cell) =>
        cell.Stall is { } stall ? stall.Urgency : (int.MaxValue, TimeSpan.Zero);

    // What can't survive by the plan needs the undo, whether the outage was long enough to show it or not.
    private static bool NeedsUndo(SurvivalCell cell) => !(cell.Survived ?? cell.Predicted);

    // What can't survive by the plan could not on any host.
    private static StallObjection ObjectTo(SurvivalCell cell, TimeSpan until) =>
        new(cell.Predicted ? HarmKind.Delay : HarmKind.Violation, cell.Stall, new(cell.Due.From, until), cell.Due.Limit)
        {
            Verdict = cell.IsThin ? Verdict.Inconclusive : Verdict.Failed,
            Subject = cell,
        };

    private static bool IsInexcusable(Objection objection) =>
        objection is { Verdict: Verdict.Failed, Harm: HarmKind.Violation };

    private static UndoNeededFact OfStandstills(IEnumerable<Standstill> stopped)
    {
        var longestFirst = stopped.OrderBy(standstill => standstill.Stall.Urgency);
        var waits = longestFirst.Select(standstill => new StallObjection(HarmKind.Outage, standstill.Stall, standstill.Pause)
        {
            Verdict = standstill.IsLasting ? Verdict.Failed : Verdict.Inconclusive,
            Subject = standstill,
        });
        var fact = new UndoNeededFact { Objections = [.. waits], IsLimitStated = true };
        return fact with { NotTested = fact.Verdict != Verdict.Failed };
    }
}
