using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>
/// Within the limit after the last undo, and then to the end, every ISR is full (also of Kafka's internal topics),
/// every voter takes part in the quorum, and every broker is registered and not fenced.
/// <list type="bullet">
/// <item>The last return counts. Spare and removed nodes may stay down, as may ZooKeeper after a migration.</item>
/// <item>After a change of the members, the time counts from the end of that step.</item>
/// <item>It fails if a started node did not get ready in time, or if a wiped controller of a dynamic quorum is still an
/// observer.</item>
/// <item>With <c>supervisor: none</c>, it fails if a node exited by itself and no step started it.</item>
/// <item>An ISR can look full because nobody has noticed the fault yet. So it counts only if it shrank after the fault,
/// or has a higher leader epoch, or on ZooKeeper a higher controller epoch. An ISR that was short before the fault also
/// counts if the partition lost no replica. A new KRaft controller proves nothing: it learns of a lost broker only when
/// the session ends.</item>
/// </list>
/// </summary>
/// <remarks><see cref="RecoveryState"/> measures, and this class decides.</remarks>
/// <group>The cluster</group>
/// <events>
/// A fault and its undo; <c>partition-state</c>, <c>member-role</c> and <c>broker-registration</c> until the end.
/// </events>
internal sealed class Recovery(Trial trial, LastUndo undo)
{
    public const string Property = "recovery";

    private readonly Timeline _timeline = trial.Timeline;
    private readonly RecoveryState _state = new(trial, undo.At);
    private readonly TimeSpan _limit = trial.Expect.RecoveredWithin!.Value;

    private TimeSpan Observed => _timeline.End - undo.At;

    public static IEnumerable<RecoveryFact> Check(Trial trial)
    {
        var timeline = trial.Timeline;
        if (trial.IsChangedByOthers && StillAway(trial.History, timeline) is { } away)
        {
            var verdict = timeline.SeenThrough ? Verdict.Failed : Verdict.Inconclusive;
            return [new(verdict, RecoveryCase.StillAway) { Away = away, When = new(away.From, timeline.End) }];
        }

        if (UnattendedExit.All(trial).ToList() is { Count: > 0 } unattended && !HasWorseThanExits(trial))
        {
            return [DecideUnattended(trial, unattended)];
        }

        if (timeline.FirstFault is null)
        {
            var needsNoFault = trial.IsChangedByOthers || trial.Scenario.BreaksOnlyService || trial.Scenario.ChangesOnlyLoad;
            return needsNoFault ? [] : [new(Verdict.Inconclusive, RecoveryCase.NoFault) { NotTested = true }];
        }

        if (FindLastUndo(trial) is { } undo)
        {
            return [new Recovery(trial, undo).Decide()];
        }

        // From a watched cluster, only drained brokers have left.
        return trial.IsChangedByOthers ? [] : [new(Verdict.Inconclusive, RecoveryCase.NeverUndone)];
    }

    // A supervisor would not have helped against these.
    private static bool HasWorseThanExits(Trial trial) =>
        FindLastUndo(trial) is { } undo && trial.Timeline.FirstFault is not null
        && new Recovery(trial, undo).Decide().Case is RecoveryCase.TopicsGone or RecoveryCase.CrashLoop or RecoveryCase.EnsembleEmpty;

    private static RecoveryFact DecideUnattended(Trial trial, List<UnattendedExit> exits)
    {
        var reached = trial.Faults.Steps.Max(taken => (int?)taken.Step) ?? -1;
        var missesStart = trial.Scenario.Steps.Skip(reached + 1).Any(step => step.Fault.StartsProcesses());
        var verdict = exits.Exists(exit => exit.IsOfCluster) && !missesStart ? Verdict.Failed : Verdict.Inconclusive;
        return new(verdict, RecoveryCase.StayedDown)
        {
            Unattended = [.. exits.OrderBy(exit => !exit.IsOfCluster)],
            When = new(exits[0].Exit.At, exits.Max(exit => exit.Restarted ?? trial.Timeline.End)),
        };
    }

    private static Absence? StillAway(History history, Timeline timeline) =>
        Absence.All(history).FirstOrDefault(absence => absence.Until is null && !timeline.IsRetired(absence.Node, timeline.End));

    // A change of the members restarts nodes and moves leaders, so the time counts from its end.
    private static LastUndo? FindLastUndo(Trial trial)
    {
        var undos = Disruptions.Undos(trial).Where(undo => undo.Nodes.Count > 0);
        var changes = trial.Faults.Proved.Where(change => change.Fault.ChangesMembers());
        return changes.Select(change => new LastUndo(change.Action.Request, change.Applied!.At))
            .Concat(undos.Select(undo => new LastUndo(undo.Request, undo.Requested)))
            .MaxBy(last => last.At);
    }

    private RecoveryFact Decide()
    {
        var gaps = _timeline.ObserverGaps;
        if (trial.RemovedPartitions.Vanished.Count > 0)
        {
            return Found(Verdict.Failed, RecoveryCase.TopicsGone);
        }

        if (trial.History.Of<FaultFailed>().Where(IsCrashLoop).ToList() is { Count: > 0 } crashLoops)
        {
            return Found(Verdict.Failed, RecoveryCase.CrashLoop) with { CrashLoops = crashLoops };
        }

        // More time would not help, because nothing brings the metadata back.
        if (EmptyEnsemble.Of(trial) is { } empty && gaps.StaleMetadata < empty.At)
        {
            return Found(Verdict.Failed, RecoveryCase.EnsembleEmpty);
        }

        if (LostVotes.At(trial, _timeline.End).Count > 0)
        {
            return Found(_timeline.SeenThrough ? Verdict.Failed : Verdict.Inconclusive, RecoveryCase.VoteLost);
        }

        if (trial.History.Of<StartGivenUp>().Select(ObjectTo).ToList() is { Count: > 0 } starts)
        {
            return Found(RecoveryCase.NotReady, starts);
        }

        return _state switch
        {
            { Unrecovered.Count: > 0 } => DecideUnrecovered(),
            { Unknown.Count: > 0 } => Found(Verdict.Inconclusive, RecoveryCase.NotObserved),
            _ when gaps.StaleMetadata is not null => DecideStale(),
            _ when gaps.IsKnown && gaps.Until < _timeline.Ended => Found(Verdict.Inconclusive, RecoveryCase.VoterStale),
            _ => DecideRecovered(),
        };
    }

    private Objection ObjectTo(StartGivenUp start)
    {
        // Nobody can say how long a start may take over a slow link or disk.
        var isOfCluster = start.Since is null
            ? start.ExitCode is not null
                && trial.Scenario.Steps.ElementAtOrDefault(start.Step)?.Fault.Replaces() != true
            : (trial.Faults.StateAt(start.At) & (NodeState.Slow | NodeState.DiskSlow)) == 0;
        return new(start.Since is null ? HarmKind.Violation : HarmKind.Delay, new(start.Since ?? start.At, start.At))
        {
            Verdict = isOfCluster ? Verdict.Failed : Verdict.Inconclusive,
            Subject = start,
        };
    }

    // Only a node on its own software counts. What an upgrade puts in its place may be what doesn't fit.
    private bool IsCrashLoop(FaultFailed start) =>
        start.ExitCode is not null
        && start.Fault.StartsProcesses()
        && trial.Scenario.Steps.ElementAtOrDefault(start.Step)?.Fault.Replaces() != true;

    private RecoveryFact DecideUnrecovered()
    {
        // If the run was cut off, KafkaChaos itself may be why there was no recovery, or why none was seen.
        if (!_timeline.SeenThrough)
        {
            return Found(Verdict.Inconclusive, RecoveryCase.CutOff);
        }

        // Our own runs wait for the limit. Another tool's recording may end while the cluster still recovers.
        var isTooSoon = Observed < _limit && !_state.Unrecovered.Exists(part => part.HasRelapsed);
        var outages = _state.Unrecovered.SelectMany(part => part.Unnoticed.DefaultIfEmpty())
            .Select(premise => new Objection(HarmKind.Outage, new(undo.At, _timeline.End)) { Premise = premise });
        return isTooSoon
            ? Found(RecoveryCase.EndedTooSoon, outages.Select(outage => outage with { Verdict = Verdict.Inconclusive }))
            : Found(RecoveryCase.NotRecovered, outages) with { IsLimitStated = IsLimitStated() };
    }

    // An old poll proves no recovery. It is the cluster's failure only if the voters lost their data.
    private RecoveryFact DecideStale() => _timeline.SeenThrough && Observed > _limit && MemberLosses.Of(trial) is not null
        ? Found(Verdict.Failed, RecoveryCase.MetadataGone) with { IsLimitStated = IsLimitStated() }
        : Found(Verdict.Inconclusive, RecoveryCase.MetadataStale);

    private RecoveryFact DecideRecovered()
    {
        var took = Bracket.From(undo.At, _state.Latest.Since, _state.Latest.At);
        var delay = Objection.OfPolled(undo.At, took, _limit);
        var late = _timeline.SeenThrough ? delay : delay with { Verdict = Verdict.Inconclusive };
        var fact = Found(RecoveryCase.Recovered, delay.Verdict == Verdict.Passed ? [] : [late]);
        return fact with { Took = took, IsLimitStated = IsLimitStated() };
    }

    private RecoveryFact Found(RecoveryCase found, IEnumerable<Objection> objections) =>
        new(Verdict.Passed, found) { Undo = undo, State = _state, Objections = [.. objections] };

    private bool IsLimitStated() => trial.Scenario.Expect.RecoveredWithin is not null;

    private RecoveryFact Found(Verdict verdict, RecoveryCase found) =>
        new(verdict, found) { Undo = undo, State = _state, When = new(undo.At, _timeline.End) };
}
