using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>Decides whether the quorum did what was expected of it after one loss of nodes.</summary>
/// <param name="trial">The run.</param>
/// <param name="outcome">What was measured.</param>
/// <param name="mustSurvive">Null if either outcome is right.</param>
internal sealed class QuorumDecision(Trial trial, QuorumOutcome outcome, bool? mustSurvive)
{
    private readonly Timeline _timeline = Timeline.Of(trial);
    private readonly NodeLoss _loss = outcome.Loss;
    private readonly TimeSpan _limit = trial.Expect.QuorumElectedWithin!.Value;

    // Without a majority, the undo that counts is the one that gives it back, whichever fault it ends.
    private readonly ProbeWrites _writes = mustSurvive == false ? outcome.SinceMajorityLost : outcome.Writes;

    private Span Wait => new(_writes.From, _writes.From + (_writes.Took ?? _writes.Watched));

    public QuorumFact Decide()
    {
        if (DecideWithoutElection() is { } decided)
        {
            return decided;
        }

        var accepted = outcome.AcceptedUnaided(_writes);
        if (EndedTooSoon(accepted))
        {
            // Another fault may keep the quorum away after this one is undone.
            return outcome.LeftMajority && mustSurvive == true && _writes.Took > _limit
                ? TooLate()
                : Found(Verdict.Inconclusive, QuorumCase.UndoneTooSoon) with { NotTested = true, When = Wait };
        }

        if (!(mustSurvive ?? accepted))
        {
            return DecideExpectedLoss();
        }

        return accepted ? DecideSurvival() : Failed(QuorumCase.DidNotSurvive, HarmKind.Outage);
    }

    /// <returns>Null unless the verdict is the same whatever was expected of the election.</returns>
    private QuorumFact? DecideWithoutElection()
    {
        // A leader whose disk is stalled may answer no poll. Who it was doesn't matter if the quorum must be lost.
        var ledEarlier = _timeline.Roles.Any(role => role.Mode == MemberMode.Leader && role.At < _loss.First);
        if (outcome.LeaderBefore is null && !(mustSurvive == false && ledEarlier))
        {
            return InDoubt(QuorumCase.LeaderNotSeen);
        }

        if (EmptyEnsemble.Of(trial) is { } empty && empty.At <= _loss.Until && _writes.NoneAcceptedFor(empty.At - _writes.From))
        {
            return Failed(QuorumCase.CameBackEmpty, HarmKind.Violation);
        }

        var vanished = RemovedPartitions.Of(trial.History).Vanished;
        if (_writes.FirstAccepted is null && vanished.Any(gone => gone.At > _loss.First && gone.At <= _loss.Until))
        {
            return Failed(QuorumCase.CameBackWithoutTopics, HarmKind.Violation);
        }

        if (outcome.InterruptedBy(_writes) is not null)
        {
            return Found(Verdict.Passed, QuorumCase.JudgedWithNext);
        }

        return _writes.Tried.Count == 0 ? InDoubt(QuorumCase.NoWriteTried) : null;
    }

    // For as long as an election may take, a lost quorum looks like one that still elects.
    private bool EndedTooSoon(bool accepted)
    {
        if (outcome.WasLost)
        {
            return false;
        }

        // However short the fault was, the quorum had to be back by now.
        if (_writes.NoneAcceptedFor(_limit) && _writes.NoneAcceptedFor(_writes.FaultLasted + outcome.ElectionTime))
        {
            return false;
        }

        // If a majority is expected to fail, only a write before the undo refutes that.
        var isUnrefuted = mustSurvive == false && outcome.LeftMajority && !(_writes.FirstAccepted?.At < _writes.Undone);
        return (!accepted || isUnrefuted) && _writes.FaultLasted < outcome.ElectionTime && !_loss.FoundNoQuorum;
    }

    private QuorumFact DecideSurvival()
    {
        if (outcome.LastBeforeRelapse is { } last)
        {
            return DecideRelapse(last);
        }

        var fact = outcome.HitLeader ? DecideSuccession() : Found(Verdict.Passed, QuorumCase.LeaderNotHit);
        if (_writes.Took > _limit && fact.Verdict != Verdict.Failed)
        {
            fact = TooLate();
        }

        return fact with { Took = _writes.Took, Successor = outcome.Successor };
    }

    private QuorumFact DecideSuccession() => (outcome.LeaderBefore!.Epoch, outcome.Successor) switch
    {
        (_, null) => InDoubt(QuorumCase.SuccessorNotSeen),
        (null, _) or (_, { Epoch: null }) => InDoubt(QuorumCase.EpochsNotSeen),
        var (oldEpoch, successor) when successor.Epoch <= oldEpoch =>
            Failed(QuorumCase.EpochNotHigher, HarmKind.Violation),
        _ => Found(Verdict.Passed, QuorumCase.NewLeader),
    };

    private QuorumFact DecideRelapse(QuorumWrite last)
    {
        if (mustSurvive is null)
        {
            return Found(Verdict.Passed, QuorumCase.Relapsed);
        }

        var silence = new Span(last.At, _writes.From + _writes.FaultLasted);
        return Found(QuorumCase.Relapsed, new(HarmKind.Delay, silence, outcome.ElectionTime));
    }

    // The quorum must accept nothing before the undo, and must be back within the limit, counted from the fault.
    private QuorumFact DecideExpectedLoss()
    {
        var (first, undone) = (_writes.FirstAccepted, _loss.QuorumUndone);
        if (first is not null && !(first.At >= undone))
        {
            return Failed(QuorumCase.WasNotLost, HarmKind.Violation);
        }

        // Of several faults in a row, the last one shows how the quorum returned.
        if (undone is null || (first is null && undone > _loss.Until))
        {
            return Found(Verdict.Passed, QuorumCase.Lost);
        }

        if (first is null)
        {
            return DecideMissingReturn();
        }

        return _writes.Took > _limit
            ? Failed(QuorumCase.DidNotReturn, HarmKind.Delay)
            : Found(Verdict.Passed, QuorumCase.LostAndReturned) with { Took = _writes.Took };
    }

    private QuorumFact DecideMissingReturn()
    {
        if (!_timeline.HadTime(_writes.From, _limit))
        {
            return InDoubt(QuorumCase.RunEndedBeforeReturn);
        }

        // Clients that lost all their servers need some of that time to find them again.
        return _writes.Watched <= _limit
            ? InDoubt(QuorumCase.ProbeEndedBeforeReturn)
            : Failed(QuorumCase.DidNotReturn, HarmKind.Outage);
    }

    private QuorumFact TooLate() => Failed(QuorumCase.TooLate, HarmKind.Delay) with { Took = _writes.Took };

    private QuorumFact Failed(QuorumCase found, HarmKind harm) => Found(found, new(harm, Wait, _limit));

    private QuorumFact InDoubt(QuorumCase found) =>
        Found(found, new(HarmKind.Outage, Wait, _limit) { Verdict = Verdict.Inconclusive });

    private QuorumFact Found(QuorumCase found, Objection objection)
    {
        var voters = _loss.Topology.Members.Select(voter => voter.Name);
        var premise = new Premise(_loss.Action, [.. voters.Intersect(_loss.Down)]);
        return Found(Verdict.Inconclusive, found) with { Objections = [objection with { Premise = premise }] };
    }

    private QuorumFact Found(Verdict verdict, QuorumCase found) => new(verdict, found, outcome, _writes)
    {
        IsLimitStated = found is QuorumCase.TooLate or QuorumCase.DidNotReturn
            ? trial.Scenario.Expect.QuorumElectedWithin is not null
            : trial.Scenario.Expect.QuorumSurvives == mustSurvive && mustSurvive is not null,
    };
}
