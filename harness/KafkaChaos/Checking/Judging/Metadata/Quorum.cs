using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>
/// After each loss of nodes, and each fault on a voter's disk, the quorum does what was expected: it accepts writes in
/// time, under a new leader if the old one was lost, or it accepts none until the undo.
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
        var anyTookMajority = outcomes.Any(outcome => !outcome.LeftMajority);
        var facts =
            from outcome in outcomes
            where !IsOfRebuild(trial, outcome.Loss)
            let fact = new QuorumDecision(trial, outcome, MustSurvive(trial, outcome, anyTookMajority)).Decide()

            // The nodes of a repeated loss were down already, so the loss before it has tested what that costs.
            where !(outcome.Loss.IsRepeated && fact.Verdict == Verdict.Inconclusive)

            // A stall of disks that the next fault cuts short is a part of that fault's finding.
            where !(outcome.Loss.HoldsDisks && fact.Case == QuorumCase.JudgedWithNext)
            select fact;
        Fact[] untouched = Timeline.Of(trial).FirstFault is null ? [new UntouchedQuorumFact { NotTested = true }] : [];
        return [.. untouched, .. facts];
    }

    /// <returns>Null if neither the planner nor the scenario says, so that either outcome is right.</returns>
    private static bool? MustSurvive(Trial trial, QuorumOutcome outcome, bool anyTookMajority)
    {
        if (!outcome.LeftMajority && AcceptedOutages.Of(trial).Covering(outcome.Loss) is not null)
        {
            return false;
        }

        var (loss, isStated) = (outcome.Loss, trial.Scenario.Expect.QuorumSurvives is not null);
        if (loss.IsOpen && !isStated)
        {
            return null;
        }

        if (!isStated && (loss.LacksOnlyDisks || (loss.HoldsDisks && outcome.LeftMajority)))
        {
            return outcome.LeftMajority || !MayWaitForDisks(trial, outcome) ? true : null;
        }

        // One expectation covers all faults. If one must cost the quorum, those that leave a majority still must not.
        return trial.Expect.QuorumSurvives!.Value || (outcome.LeftMajority && anyTookMajority);
    }

    // Voters that hang together for longer than an election are a failure, unless the scenario asks for that damage.
    private static bool MayWaitForDisks(Trial trial, QuorumOutcome outcome)
    {
        var lasted = (outcome.Undone ?? Timeline.Of(trial).Ended) - outcome.Decisive.QuorumLost();
        return lasted <= outcome.ElectionTime || (trial.Scenario.Expect.AsksForDamage && trial.Expect.QuorumSurvives == false);
    }

    // A rebuild restarts the voters of a quorum that is lost already. Its own check judges whether that helped.
    private static bool IsOfRebuild(Trial trial, NodeLoss loss) =>
        loss.FoundNoQuorum && trial.History.Of<QuorumRebuilt>().Any(rebuilt => rebuilt.Step == loss.Requested.Step);
}
