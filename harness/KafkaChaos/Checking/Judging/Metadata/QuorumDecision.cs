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
                : Found(Verdict.Inconclusive, QuorumCase.UndoneTooSoon) with { NotTested = true };
        }

        if (!(mustSurvive ?? accepted))
        {
            return DecideExpectedLoss();
        }

        return accepted ? DecideSurvival() : Found(Verdict.Failed, QuorumCase.DidNotSurvive);
    }

    /// <returns>Null unless the verdict is the same whatever was expected of the election.</returns>
    private QuorumFact? DecideWithoutElection()
    {
        if (outcome.LeaderBefore is null)
        {
            return Found(Verdict.Inconclusive, QuorumCase.LeaderNotSeen);
        }

        if (EmptyEnsemble.Of(trial) is { } empty && empty.At <= _loss.Until && _writes.NoneAcceptedFor(empty.At - _writes.From))
        {
            return Found(Verdict.Failed, QuorumCase.CameBackEmpty);
        }

        var vanished = RemovedPartitions.Of(trial.History).Vanished;
        if (_writes.FirstAccepted is null && vanished.Any(gone => gone.At > _loss.First && gone.At <= _loss.Until))
        {
            return Found(Verdict.Failed, QuorumCase.CameBackWithoutTopics);
        }

        if (outcome.InterruptedBy(_writes) is not null)
        {
            return Found(Verdict.Passed, QuorumCase.JudgedWithNext);
        }

        return _writes.Tried.Count == 0 ? Found(Verdict.Inconclusive, QuorumCase.NoWriteTried) : null;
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
        (_, null) => Found(Verdict.Inconclusive, QuorumCase.SuccessorNotSeen),
        (null, _) or (_, { Epoch: null }) => Found(Verdict.Inconclusive, QuorumCase.EpochsNotSeen),
        var (oldEpoch, successor) when successor.Epoch <= oldEpoch => Found(Verdict.Failed, QuorumCase.EpochNotHigher),
        _ => Found(Verdict.Passed, QuorumCase.NewLeader),
    };

    private QuorumFact DecideRelapse(QuorumWrite last)
    {
        if (mustSurvive is null)
        {
            return Found(Verdict.Passed, QuorumCase.Relapsed);
        }

        var silence = new Span(last.At, _writes.From + _writes.FaultLasted);
        var excuse = _timeline.Starvation.ExcuseOf(silence.From, silence.To, outcome.ElectionTime);
        return FailedUnless(excuse, QuorumCase.Relapsed) with { When = silence };
    }

    // The quorum must accept nothing before the undo, and must be back within the limit, counted from the fault.
    private QuorumFact DecideExpectedLoss()
    {
        var (first, undone) = (_writes.FirstAccepted, _loss.QuorumUndone);
        if (first is not null && !(first.At >= undone))
        {
            return Found(Verdict.Failed, QuorumCase.WasNotLost);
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
            ? FailedUnless(ExcuseOfFirstWrite(), QuorumCase.DidNotReturn)
            : Found(Verdict.Passed, QuorumCase.LostAndReturned) with { Took = _writes.Took };
    }

    private QuorumFact DecideMissingReturn()
    {
        if (!_timeline.HadTime(_writes.From, _limit))
        {
            return Found(Verdict.Inconclusive, QuorumCase.RunEndedBeforeReturn);
        }

        // Clients that lost all their servers need some of that time to find them again.
        return _writes.Watched <= _limit
            ? Found(Verdict.Inconclusive, QuorumCase.ProbeEndedBeforeReturn)
            : Found(Verdict.Failed, QuorumCase.DidNotReturn);
    }

    private QuorumFact TooLate() => FailedUnless(ExcuseOfFirstWrite(), QuorumCase.TooLate) with { Took = _writes.Took };

    private Excuse? ExcuseOfFirstWrite() => _timeline.Starvation.ExcuseOf(_writes.From, _writes.FirstAccepted!.At, _limit);

    private QuorumFact FailedUnless(Excuse? excuse, QuorumCase found) =>
        Found(excuse is null ? Verdict.Failed : Verdict.Inconclusive, found) with { Excuse = excuse };

    private QuorumFact Found(Verdict verdict, QuorumCase found) => new(verdict, found, outcome, _writes)
    {
        IsLimitStated = found is QuorumCase.TooLate or QuorumCase.DidNotReturn
            ? trial.Scenario.Expect.QuorumElectedWithin is not null
            : trial.Scenario.Expect.QuorumSurvives == mustSurvive && mustSurvive is not null,
        When = verdict == Verdict.Passed ? null : new Span(_writes.From, _writes.From + (_writes.Took ?? _writes.Watched)),
    };
}
