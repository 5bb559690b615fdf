using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.StepStory;

namespace KafkaChaos.Tests.Checking;

/// <summary>What the quorum may do while voters wait for their disks.</summary>
/// <remarks>An election may take 6 s here, and about 15 s if a majority must first miss an unresponsive leader.</remarks>
internal sealed class HeldQuorumGuardTests
{
    private static readonly Expectations Lost = new(QuorumSurvives: false);

    [TestCase(24, ExpectedResult = HeldOutcome.TooShort)]
    [TestCase(30, ExpectedResult = HeldOutcome.LostAsExpected)]
    public HeldOutcome Quorum_MajorityStalls_IsLostOnlyAfterTheTimeOfAnElection(double until)
    {
        var trial = Stalled(until, VoterA, VoterB).StopQuorum(20, until).Expect(Lost).Trial;

        var outcome = Only(trial).Outcome;

        Assert.That(HeldQuorum.Of(trial).LostAt is null, Is.EqualTo(outcome == HeldOutcome.TooShort));
        return outcome;
    }

    [Test]
    public void Quorum_AcceptsWritesAlthoughAMajorityStalls_WasNotLost()
    {
        var trial = Stalled(40, VoterA, VoterB).Expect(Lost).Trial;

        Assert.That((Only(trial).Verdict, HeldQuorum.Of(trial).LostAt), Is.EqualTo((Verdict.Failed, (TimeSpan?)null)));
    }

    [TestCase(false)]
    [TestCase(true)]
    public void Quorum_StopsAlthoughAMajorityCouldWrite_FailsWhateverIsExpected(bool expectsLoss)
    {
        var trial = Stalled(40, VoterB).StopQuorum(20, 40).Expect(expectsLoss ? Lost : new()).Trial;

        var fact = Only(trial);

        Assert.That((fact.Verdict, fact.Objections[0].Harm), Is.EqualTo((Verdict.Failed, HarmKind.Delay)));
        Assert.That(HeldQuorum.Of(trial).LostAt, Is.Null);
    }

    [TestCase(null, null, ExpectedResult = Verdict.Failed)]
    [TestCase(null, 5, ExpectedResult = Verdict.Passed)]
    [TestCase(true, 5, ExpectedResult = Verdict.Failed)]
    public Verdict Quorum_MajorityStallsAndWritesStop_PassesOnlyIfThatDamageIsAskedFor(bool? survives, int? outage)
    {
        var expect = new Expectations(survives, UnavailableAtLeast: outage is { } seconds ? S(seconds) : null);

        var fact = Only(Stalled(40, VoterA, VoterB).StopQuorum(20, 40).Expect(expect).Trial);

        Assert.That(fact.Objections.Select(objection => objection.Harm), Has.All.EqualTo(HarmKind.Outage));
        return fact.Verdict;
    }

    [TestCase(Fault.Kill, VoterA, ExpectedResult = Verdict.Failed)]
    [TestCase(Fault.Kill, VoterA, VoterC, ExpectedResult = Verdict.Passed)]
    [TestCase(Fault.StallDisk, VoterA, ExpectedResult = Verdict.Failed)]
    [TestCase(Fault.StallDisk, VoterA, VoterC, ExpectedResult = Verdict.Passed)]
    public Verdict Quorum_ExpectedLostButSurvivesOneStall_PassesOnlyIfALaterFaultTakesIt(Fault later, params string[] voters)
    {
        var story = Stalled(25, VoterB).Take(30, later, voters).Expect(Lost);

        return HeldQuorum.Of(story.Trial).Facts().First().Verdict;
    }

    [Test]
    public void Quorum_DiskStallsWhileAMajorityIsDown_IsNotJudgedHere()
    {
        var story = new StepStory().Take(15, Fault.Kill, VoterA, VoterC).Take(20, Fault.StallDisk, VoterB).StopQuorum(15, 47);

        Assert.That(HeldQuorum.Of(story.Trial).Facts(), Is.Empty);
    }

    [TestCase(Fault.StallDisk, VoterA, ExpectedResult = true)]
    [TestCase(Fault.SlowDisk, VoterA, ExpectedResult = false)]
    [TestCase(Fault.StallDisk, VoterB, ExpectedResult = false)]
    [TestCase(Fault.StallDisk, A, ExpectedResult = false)]
    public bool Quorum_VoterIsKilledBesideAHeldDisk_IsJudgedHereIfTooFewCanWrite(Fault held, string node)
    {
        var story = new StepStory().Take(15, held, node).Take(20, Fault.Kill, VoterB);

        return HeldQuorum.Of(story.Trial).Facts().Any(fact => fact.Episode.Loss is not null);
    }

    [TestCase(22, Fault.Kill, VoterC, ExpectedResult = null)]
    [TestCase(30, Fault.Kill, VoterC, ExpectedResult = HeldOutcome.LostUnexpectedly)]
    [TestCase(22, Fault.Kill, C, ExpectedResult = HeldOutcome.LostUnexpectedly)]
    [TestCase(22, Fault.Start, VoterB, ExpectedResult = HeldOutcome.TooShort)]
    public HeldOutcome? Quorum_NextStepFollowsTheLossOfTheMajority_EndsItsEpisodeIfOnAVoter(double at, Fault next, string node)
    {
        var story = new StepStory().Take(15, Fault.StallDisk, VoterA).Take(20, Fault.Kill, VoterB).Take(at, next, node);

        var facts = HeldQuorum.Of(story.StopQuorum(20, 47).Trial).Facts();

        return facts.SingleOrDefault(fact => fact.Episode.Loss is not null)?.Outcome;
    }

    [Test]
    public void Quorum_NoWriteIsBegunDuringTheStall_IsNotTested()
    {
        var story = Stalled(40, VoterA, VoterB).Expect(Lost);
        story.Story.Remove<QuorumWrite>(write => write.Invoked > S(20) && write.Invoked < S(41));

        Assert.That(Only(story.Trial).NotTested, Is.True);
    }

    [Test]
    public void Quorum_SurvivesAStallAndNothingIsExpected_Passes() =>
        Assert.That(Only(Stalled(40, VoterB).Trial).Verdict, Is.EqualTo(Verdict.Passed));

    [TestCase(B, ExpectedResult = false)]
    [TestCase(B, VoterB, ExpectedResult = true)]
    public bool Quorum_NodesAreKilledWhileAMajorityStalls_IsJudgedAnewOnlyIfAVoterIsAmongThem(params string[] killed)
    {
        var story = new StepStory().Take(20, Fault.StallDisk, VoterA, VoterC).Take(22, Fault.Kill, killed);

        return HeldQuorum.Of(story.StopQuorum(20, 47).Trial).Facts().Single().Episode.Loss is not null;
    }

    private static HeldQuorumFact Only(Trial trial) => HeldQuorum.Of(trial).Facts().Single();

    private static StepStory Stalled(double until, params string[] voters) =>
        new StepStory().Take(20, Fault.StallDisk, voters).Take(until, Fault.ReleaseDisk, voters);
}
