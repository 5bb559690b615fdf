using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>Finds ZOOKEEPER-2354: a follower saves the writes of a new epoch before it saves that epoch.</summary>
/// <remarks>
/// After a crash in between, it refuses its own data. The bug is named only if every node that the recovery lacks
/// exits with one of its two errors, if none of them has served since its last catch-up, and if no step or setting
/// took data from a voter.
/// </remarks>
internal static class OldEpoch
{
    public static BugSighting? Find(Trial trial, Fact fact)
    {
        if (fact is not RecoveryFact { Case: RecoveryCase.NotReady or RecoveryCase.CrashLoop, State: { } state } recovery
            || !KeptData.ByVoters(trial))
        {
            return null;
        }

        var givenUp = trial.History.Of<StartGivenUp>().Select(start => start.Node)
            .Concat(recovery.CrashLoops.Select(start => start.Node));
        var lacking = givenUp.Union(state.Unrecovered.Select(part => part.Name)).Union(state.Unknown.Select(part => part.Name));
        var sightings = lacking.Select(node => SightingOf(trial, node)).ToList();
        return sightings.Contains(null) ? null : sightings.FirstOrDefault();
    }

    private static BugSighting? SightingOf(Trial trial, string node)
    {
        if (CatchUps.All(trial.History).FindLast(line => line.Node == node) is not { } catchUp)
        {
            return null;
        }

        var errors = trial.History.Of<LogLine>()
            .Where(line => line.Node == node && line.Sign == LogSign.ExitError && line.At > catchUp.At)
            .OrderBy(line => line.At)
            .ToList();
        var hasServed = trial.Timeline.Roles.Any(role =>
            role.Node == node && role.At > catchUp.At && role.Mode is not (MemberMode.Silent or MemberMode.NotServing));
        var crash = trial.Timeline.Exits.FirstOrDefault(exit => exit.Node == node && exit.At > catchUp.At);
        if (hasServed || crash is null || errors is not [.., var last] || !RefusesEpoch(last.Text))
        {
            return null;
        }

        var step = trial.Faults.Steps.LastOrDefault(taken => taken.Requested <= crash.At && taken.Nodes.Contains(node))?.Step;
        var how = $"{node} ended in a catch-up, after it had saved the writes of a new epoch, but not that epoch.";
        return new(node, catchUp.At, how, step is null ? [] : [step.Value]);
    }

    // ZooKeeper reads the temporary file only if its epoch is too old. An empty currentEpoch has another cause.
    private static bool RefusesEpoch(string error) =>
        error.Contains("is older than the last zxid", StringComparison.Ordinal)
        || (error.Contains("Found null in", StringComparison.Ordinal)
            && error.Contains("currentEpoch.tmp", StringComparison.Ordinal));
}
