using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>
/// After each loss of nodes the quorum does what was expected: it accepts writes in time, under a new leader if the
/// old one was lost, or it accepts none until the undo.
/// </summary>
/// <remarks><see cref="QuorumOutcome"/> measures, and <see cref="QuorumDecision"/> decides for one loss.</remarks>
internal static class Quorum
{
    public const string Property = "quorum";

    public static IEnumerable<Fact> Check(Trial trial)
    {
        if (!trial.Scenario.Topology.Members.Any() || trial.Scenario.BreaksOnlyService || trial.Scenario.ChangesOnlyLoad)
        {
            return [];
        }

        var outcomes = QuorumOutcome.All(trial);
        var held = HeldQuorum.Of(trial);
        var anyTookMajority = held.TookMajority || outcomes.Any(outcome => !outcome.LeftMajority);
        var facts =
            from outcome in outcomes
            where !held.Judges(outcome.Loss) && !IsOfRebuild(trial, outcome.Loss)
            let fact = new QuorumDecision(trial, outcome, MustSurvive(trial, outcome, anyTookMajority)).Decide()

            // The nodes of a repeated loss were down already, so the loss before it has tested what that costs.
            where !(outcome.Loss.IsRepeated && fact.Verdict == Verdict.Inconclusive)
            select fact;
        Fact[] untouched = Timeline.Of(trial).FirstFault is null ? [new UntouchedQuorumFact { NotTested = true }] : [];
        return [.. untouched, .. facts, .. held.Facts()];
    }

    /// <returns>Null if neither the planner nor the scenario says, so that either outcome is right.</returns>
    private static bool? MustSurvive(Trial trial, QuorumOutcome outcome, bool anyTookMajority)
    {
        if (!outcome.LeftMajority && AcceptedOutages.Of(trial).Covering(outcome.Loss) is not null)
        {
            return false;
        }

        if (outcome.Loss.IsOpen && trial.Scenario.Expect.QuorumSurvives is null)
        {
            return null;
        }

        // One expectation covers all faults. If one must cost the quorum, those that leave a majority still must not.
        return trial.Expect.QuorumSurvives!.Value || (outcome.LeftMajority && anyTookMajority);
    }

    // A rebuild restarts the voters of a quorum that is lost already. Its own check judges whether that helped.
    private static bool IsOfRebuild(Trial trial, NodeLoss loss) =>
        loss.FoundNoQuorum && trial.History.Of<QuorumRebuilt>().Any(rebuilt => rebuilt.Step == loss.Requested.Step);
}
