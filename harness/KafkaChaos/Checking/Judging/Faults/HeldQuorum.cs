using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>The time from a fault on a voter to the next step on one, while some voter waited for its disk.</summary>
/// <param name="Writes">What the quorum probe saw meanwhile.</param>
/// <param name="Election">How long an election may take.</param>
/// <param name="LeftMajority">Whether a majority ran and could write.</param>
internal sealed record HeldEpisode(ProbeWrites Writes, TimeSpan Election, bool LeftMajority)
{
    /// <summary>The disks of voters that the step held; empty if it took nodes down instead.</summary>
    public IReadOnlyList<Holdup> Holdups { get; init; } = [];

    /// <summary>The nodes that the step took down; null if it held disks instead.</summary>
    public NodeLoss? Loss { get; init; }

    public bool Stopped => !Writes.AcceptedBeforeUndo && Writes.Tried.Count > 0 && Writes.FaultLasted > Election;

    /// <summary>The last moment at which the fault was certainly in effect.</summary>
    public TimeSpan End => Writes.From + Writes.FaultLasted - Timeline.ClockTolerance;
}

internal enum HeldOutcome
{
    Survived,
    SurvivedUnexpectedly,
    TooShort,
    LostAsExpected,
    LostUnexpectedly,
}

/// <summary>What the quorum did in an episode.</summary>
internal sealed record HeldQuorumFact(Verdict Verdict, HeldOutcome Outcome, HeldEpisode Episode)
    : Fact(Quorum.Property, Verdict);

/// <summary>What the quorum did while voters waited for their disks. It is a part of the check <c>quorum</c>.</summary>
internal sealed class HeldQuorum
{
    private readonly Trial _trial;
    private readonly Timeline _timeline;
    private readonly List<Holdup> _holdups;
    private readonly List<HeldEpisode> _episodes;

    private HeldQuorum(Trial trial)
    {
        (_trial, _timeline) = (trial, Timeline.Of(trial));
        _holdups = Holdup.All(trial.History).FindAll(holdup => IsVoter(holdup.Node, holdup.From));
        var byHoldups =
            from step in _holdups.GroupBy(holdup => holdup.Applied.Step)
            let episode = Measure(step.Max(holdup => holdup.From))
            where episode is not null
            select episode with { Holdups = [.. step] };
        var byLosses =
            from loss in _timeline.Strikes.Where(Judges)
            let episode = Measure(loss.Last)
            where episode is not null
            select episode with { Loss = loss };
        _episodes = [.. byHoldups.Concat(byLosses).OrderBy(episode => episode.Writes.From)];
    }

    public static HeldQuorum Of(Trial trial) => RunAnalysis.PartOf(trial, run => new HeldQuorum(run));

    /// <summary>Whether at some time too few voters could write, although enough of them ran.</summary>
    public bool TookMajority => _episodes.Exists(episode => !episode.LeftMajority);

    /// <summary>When the quorum first stopped for that reason; null if it never did.</summary>
    public TimeSpan? LostAt => _episodes.Find(episode => !episode.LeftMajority && episode.Stopped)?.Writes.From;

    /// <summary>Whether a loss leaves a majority only if voters count that can't write. Then it is judged here.</summary>
    public bool Judges(NodeLoss loss) =>
        _holdups.Count > 0
        && Planning.Quorum.Survives(loss.Topology, loss.Down)
        && loss.Lost.Any(node => IsVoter(node, loss.Last))
        && !Planning.Quorum.Survives(loss.Topology, [.. loss.Down, .. BlockedAt(loss.Last)]);

    public IEnumerable<HeldQuorumFact> Facts() =>
        _episodes.Select(episode => Decide(episode) with { IsLimitStated = _trial.Scenario.Expect.QuorumSurvives is not null });

    private HeldQuorumFact Decide(HeldEpisode episode)
    {
        var writes = episode.Writes;
        if (writes.AcceptedBeforeUndo)
        {
            return MustBeLost(episode)
                ? new(Verdict.Failed, HeldOutcome.SurvivedUnexpectedly, episode)
                : new(Verdict.Passed, HeldOutcome.Survived, episode);
        }

        if (!episode.Stopped)
        {
            return new(Verdict.Inconclusive, HeldOutcome.TooShort, episode) { NotTested = true };
        }

        if (!episode.LeftMajority && _trial.Scenario.Expect.AsksForDamage && _trial.Expect.QuorumSurvives == false)
        {
            return new(Verdict.Passed, HeldOutcome.LostAsExpected, episode);
        }

        var harm = episode.LeftMajority ? HarmKind.Delay : HarmKind.Outage;
        var silence = new Objection(harm, new(writes.From, episode.End), episode.Election);
        return new(Verdict.Inconclusive, HeldOutcome.LostUnexpectedly, episode) { Objections = [silence] };
    }

    // One expectation covers all faults. If another one costs the quorum, one that leaves a majority need not.
    private bool MustBeLost(HeldEpisode episode)
    {
        var anotherLosesIt = TookMajority || _timeline.Strikes.Any(loss => !Planning.Quorum.Survives(loss.Topology, loss.Down));
        return _trial.Scenario.Expect.QuorumSurvives == false && !(episode.LeftMajority && anotherLosesIt);
    }

    /// <returns>Null if the quorum was lost anyway, or if the next fault came too soon to tell this one's effect from it.</returns>
    private HeldEpisode? Measure(TimeSpan effect)
    {
        var topology = _timeline.Modes.TopologyAt(effect);
        var down = topology.Members.Select(member => member.Name).Where(member => !_timeline.IsUp(member, effect)).ToList();
        var next = Disruptions.Of(_trial)
            .Find(action => action.Requested > effect && action.Nodes.Any(node => IsVoter(node, action.Requested)));
        var until = next?.Requested ?? _timeline.Ended;

        // A write that was under way may still succeed.
        var writes = new ProbeWrites(_trial.History, effect + Timeline.ClockTolerance, until, until);

        // Without a majority, no timeout can help, so the time of a plain election is enough to show that it is gone.
        var leftMajority = Planning.Quorum.Survives(topology, [.. down, .. BlockedAt(effect)]);
        var election = Bounds.Election(topology, _trial.Settings, silent: leftMajority);
        var episode = new HeldEpisode(writes, election, leftMajority);
        var isCutShort = !writes.AcceptedBeforeUndo && !episode.Stopped && next?.Fault.IsUndo() == false;
        return isCutShort || !Planning.Quorum.Survives(topology, down) ? null : episode;
    }

    private IEnumerable<string> BlockedAt(TimeSpan at) =>
        _holdups.Where(holdup => holdup.Kind.Blocks && holdup.Lasts(at)).Select(holdup => holdup.Node);

    private bool IsVoter(string node, TimeSpan at) =>
        QuorumRules.VotersOf(_timeline.Modes.TopologyAt(at)).Any(voter => voter.Name == node);
}
