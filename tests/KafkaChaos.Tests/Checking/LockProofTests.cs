using KafkaChaos.Checking;
using KafkaChaos.Histories;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.LockStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>What the lock load must have done for a pass, and what only resembles a violation.</summary>
internal sealed class LockProofTests
{
    private Story _story = null!;

    private LockFact Fact => LockSafety.Check(_story.Trial).Single();

    [SetUp]
    public void TellTheStory() => _story = new Story().CompeteForLocks();

    [TestCase(19, null)]
    [TestCase(20, LockProof.WriteBeforeFirstFault)]
    public void Pass_WithALateFirstWrite_NeedsItBeforeTheFault(int first, LockProof? missing)
    {
        _story.Remove<LockOperation>(write => write.Action == LockAction.Write && write.Invoked < S(first));

        AssertLacks(missing);
    }

    [Test]
    public void Pass_WithoutADeadSession_IsNotTested()
    {
        _story.Remove<LockOperation>(operation => operation.Session == "0xd" || operation.Owner == "0xd");

        AssertLacks(LockProof.DeadSession);
    }

    [TestCase(28, null)]
    [TestCase(26, LockProof.RemovedZnode)]
    public void Pass_WithADeadSession_NeedsToSeeItsZnodeGo(int lastCheck, LockProof? missing)
    {
        _story.Remove<LockOperation>(check => check.Owner == "0xd" && check.At > S(lastCheck));

        AssertLacks(missing);
    }

    [TestCase(17.9, ExpectedResult = Verdict.Passed)]
    [TestCase(18.1, ExpectedResult = Verdict.Failed)]
    public Verdict Check_ThatMissesAZnode_FailsOnlyIfItBeganAfterTheCreation(double invoked)
    {
        _story.Add(Operation("0xa", LockAction.Check, invoked) with { Owner = "0xd", Found = false, At = S(18.2) });
        return Fact.Verdict;
    }

    [Test]
    public void Expiry_OfASessionThatNeverRegistered_IsNoViolation()
    {
        _story.Add(Operation("0xc", LockAction.Register, 20) with { Outcome = Outcome.Unknown, Error = "CONNECTIONLOSS" });
        _story.Add(Operation("0xc", LockAction.Expire, 30));
        _story.Add(Operation("0xa", LockAction.Check, 30.2) with { Owner = "0xc", Found = false });

        AssertLacks(null);
    }

    [TestCase(20, ExpectedResult = 1)]
    [TestCase(22, ExpectedResult = 2)]
    public int Survivors_OfAnElection_AreThoseWhoseZnodeWasSeenAfterIt(int lastSeen)
    {
        _story.Remove<LockOperation>(operation => operation.Session == "0xb" && operation.At > S(23));
        _story.Remove<LockOperation>(check => check.Owner == "0xb" && check.At > S(lastSeen));
        _story.Add(Operation("0xb", LockAction.Expire, 30));
        _story.Add(Operation("0xa", LockAction.Check, 30.2) with { Owner = "0xb", Found = false });
        return Fact.Survivors;
    }

    [Test]
    public void DoubleWrite_InAHistoryWhoseScenarioNamesNoLocks_Fails()
    {
        _story.Scenario = _story.Scenario with { Locks = null };
        _story.Add(Operation("0xb", LockAction.Write, 26.2) with { Version = 30 });

        Assert.That(Fact.Verdict, Is.EqualTo(Verdict.Failed));
    }

    [TestCase(47, null)]
    [TestCase(46, LockProof.WriteAfterLastUndo)]
    public void Pass_WithAnEarlyLastWrite_NeedsItAfterTheUndo(int last, LockProof? missing)
    {
        _story.Remove<LockOperation>(write => write.Action == LockAction.Write && write.Invoked > S(last));

        AssertLacks(missing);
    }

    [Test]
    public void Pass_WithoutAnyOperation_IsNotTested()
    {
        _story.Remove<LockOperation>();

        AssertLacks(LockProof.WriteAfterLastUndo);
    }

    [TestCase("0xa", null)]
    [TestCase("0xb", LockViolationKind.DoubleHolder)]
    public void Lock_ThatIsTakenAgain_HasTwoHoldersOnlyWithAnotherSession(string session, LockViolationKind? kind)
    {
        _story.Add(Operation(session, LockAction.Acquire, 30.2));

        Assert.That(Fact.Violations.SingleOrDefault()?.Kind, Is.EqualTo(kind));
    }

    [TestCase(48.2, LockViolationKind.LostZnode)]
    [TestCase(48.8, null)]
    public void Znode_ThatIsGone_WasLostOnlyIfItsSessionWroteAgain(double at, LockViolationKind? kind)
    {
        _story.Add(Operation("0xa", LockAction.Check, at) with { Owner = "0xb", Found = false });

        Assert.That(Fact.Violations.SingleOrDefault()?.Kind, Is.EqualTo(kind));
    }

    // The session dies at 18 s. From the election at 20.5 s, it gets its own timeout, two ticks and 5 s.
    [TestCase(6, false, ExpectedResult = 19.1)]
    [TestCase(6, true, ExpectedResult = null)]
    [TestCase(14, false, ExpectedResult = null)]
    public double? Znode_OfADeadSessionUntil40Seconds_IsOverdueOnlyWhileWritesAreAnswered(int timeout, bool isSilent)
    {
        _story.Change<LockOperation>(death => death.Session == "0xd", death => death with { Timeout = S(timeout) });
        _story.Change<LockOperation>(check => check.Owner == "0xd", check => check with { Found = check.At < S(40) });
        _story.Remove<LockOperation>(
            write => isSilent && write.Action == LockAction.Write && write.At > S(29) && write.At < S(32));
        return Fact.Violations.SingleOrDefault() is { } overdue ? Math.Round(overdue.Took.TotalSeconds, 1) : null;
    }

    [Test]
    public void Survivors_OfAnElection_MustHaveWrittenAfterIt()
    {
        _story.Remove<LockOperation>(write => write is { Session: "0xb", Action: LockAction.Write } && write.At > S(20));

        Assert.That(Fact.Survivors, Is.EqualTo(1));
    }

    private void AssertLacks(LockProof? missing)
    {
        var verdict = missing is null ? Verdict.Passed : Verdict.Inconclusive;
        Assert.That((Fact.Verdict, Fact.MissingProof), Is.EqualTo((verdict, missing)));
    }
}
