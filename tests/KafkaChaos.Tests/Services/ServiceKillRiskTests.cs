using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Tests.Checking;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Services.ServiceStory;

namespace KafkaChaos.Tests.Services;

/// <summary>What a kill at 30 s puts at risk. By the service's interval alone, no commit is due before 34 s.</summary>
internal sealed class ServiceKillRiskTests
{
    [TestCase(20, KillRisk.CommitNotDue, Verdict.Inconclusive)]
    [TestCase(21, KillRisk.Real, Verdict.Passed)]
    public void Kill_AfterACommit_IsTestedOnlyIfThatWentPastAWaitingInput(int offset, KillRisk risk, Verdict verdict) =>
        AssertRisk(Blocked().Commit(25, offset), risk, verdict);

    [Test]
    public void Kill_WhileNoInputWaits_IsNotTested()
    {
        var story = Killed(new ServiceStory().CutOff(B));

        AssertRisk(story, KillRisk.NothingWaiting, Verdict.Inconclusive);
        Assert.That(AtRisk(story).Wait, Is.EqualTo(TimeSpan.Zero));
    }

    [Test]
    public void Kill_AfterTheCommitOfOneGroupInAChain_IsNotTested()
    {
        var story = Blocked().Commit(25, 24)
            .Add(new GroupChanged("mailer", true) { At = S(9.8), Owner = "mailer" })
            .Add(new OffsetCommitted("mailer", "drafts", 0, 13) { At = S(12.6) });

        AssertRisk(story, KillRisk.CommitNotDue, Verdict.Inconclusive);
    }

    [Test]
    public void Kill_AfterTheCommitOfOneOfTwoGroupsWithoutMembers_IsNotTested()
    {
        var story = Blocked().Commit(25, 24).Remove<GroupChanged>().Commit(12.6, 13, "audit");

        AssertRisk(story, KillRisk.CommitNotDue, Verdict.Inconclusive);
    }

    // The offsets behind a request are unknown, and a commit that is seen at once may be of an earlier one.
    [TestCase(18, KillRisk.CommitNotDue, Verdict.Inconclusive)]
    [TestCase(22, KillRisk.CommitNotDue, Verdict.Inconclusive)]
    [TestCase(24, KillRisk.Real, Verdict.Passed)]
    public void Kill_OfAnHttpServiceWithAGroup_NeedsACommitWellIntoTheOutage(int at, KillRisk risk, Verdict verdict)
    {
        var story = Blocked(overHttp: true).Commit(at, 18)
            .Add(new GroupChanged(Name, true) { At = S(9.8), Owner = Name })
            .Change<ServiceLearned>(learned => learned with { Group = Name, CommitInterval = S(10) });

        AssertRisk(story, risk, verdict);
    }

    [Test]
    public void Kill_OfAnHttpServiceThatWorksWithoutAnyBroker_IsTested() =>
        AssertRisk(Killed(new ServiceStory(overHttp: true).CutOff(A, B, C)), KillRisk.NeedsNoBroker, Verdict.Passed);

    // Nine requests are over 1 s old at the kill. One that fails at once without an answer has met a closed port.
    [TestCase(200, 0.01, 9, 0)]
    [TestCase(503, 0.01, 0, 9)]
    [TestCase(null, 0.01, 0, 0)]
    [TestCase(null, 4.5, 3, 6)]
    public void Requests_AtAKill_AreWaitingUnlessTheyHaveFailed(int? status, double took, int waiting, int refused)
    {
        var outcome = status switch { 200 => Outcome.Ok, null => Outcome.Unknown, _ => Outcome.Failed };
        var story = Blocked(overHttp: true)
            .ChangeInputs(20, 29, input => input with { Outcome = outcome, Status = status, At = input.Invoked + S(took) });

        Assert.That((AtRisk(story).Waiting, AtRisk(story).Refused), Is.EqualTo((waiting, refused)));
    }

    // Outputs that come while all instances are dead had left before the kill. Another instance may write them, though.
    [TestCase(1, KillRisk.Spared, Verdict.Inconclusive)]
    [TestCase(2, KillRisk.Real, Verdict.Passed)]
    public void Kill_AfterWhichCommittedInputsArrive_WasLuckyIfNoInstanceRan(int instances, KillRisk risk, Verdict verdict)
    {
        var story = Blocked().Commit(25, 24).Arrive(20, 23, 40.5)
            .Describe(service => service with { Instances = instances });

        AssertRisk(story, risk, verdict);
    }

    [Test]
    public void Kill_InAnOutageThatAFailoverEnds_IsTestedByACommitPastAWaitingInput()
    {
        var story = new ServiceStory().Arrive(20, 23, 31).Arrive(24, 41, 42.5).Commit(25, 24);
        story.Run.Do(20, Fault.Kill, B).Do(40, Fault.Start, B);
        story.Do(30, Fault.Kill).Do(41, Fault.Start);

        AssertRisk(story, KillRisk.Real, Verdict.Passed);
    }

    // Of the 16 inputs before the outage, 8 or 9 are committed 1.5 s before their outputs. None is in the outage.
    [TestCase(22, KillRisk.Real, Verdict.Passed)]
    [TestCase(23, KillRisk.Spared, Verdict.Inconclusive)]
    public void Kill_WithNothingCommitted_WasLuckyIfMostCommitsCameEarly(int lastEarly, KillRisk risk, Verdict verdict) =>
        AssertRisk(CommittingEarly(lastEarly), risk, verdict);

    [Test]
    public void Kill_OfAnEarlyCommitterThatHoldsACommittedInput_IsTested() =>
        AssertRisk(CommittingEarly(23).Commit(30, 28), KillRisk.Real, Verdict.Passed);

    [Test]
    public void Kill_OfAServiceWhoseOutputIsPolled_DoesNotTakeLateOutputsForEarlyCommits()
    {
        var story = CommittingEarly(23).Describe(service => service with { OutputTopics = [], OutputCommand = "list" })
            .Change<ServiceOutput>(seen => seen with { Source = TeamService.CommandOutput });

        AssertRisk(story, KillRisk.Real, Verdict.Passed);
    }

    [Test]
    public void Kill_AfterAnEarlierRestart_IsStillLucky()
    {
        var story = Blocked().Commit(25, 24).Arrive(20, 23, 40.5).Do(15.3, Fault.Kill).Do(15.5, Fault.Start);

        AssertRisk(story, KillRisk.Spared, Verdict.Inconclusive);
    }

    [Test]
    public void Kill_OfTwoInstancesInTurn_NeverLeavesTheServiceDead()
    {
        var story = CommittingEarly(23).Describe(service => service with { Instances = 2 })
            .Do(41.5, Fault.Kill, "billing.2").Do(41.7, Fault.Start, "billing.2");

        AssertRisk(story, KillRisk.Real, Verdict.Passed);
    }

    // Inputs 20 to 23 are committed. They reach the other output at once.
    [Test]
    public void EarlyCommits_OfAServiceWithTwoOutputs_AreMissingInTheBlockedOne([Values] bool isOfDatabase)
    {
        var story = new ServiceStory().Describe(service => service with { OutputCommand = "list" }).Commit(25, 24)
            .CopyTo(TeamService.CommandOutput)
            .Arrive(20, 41, 42.5, isOfDatabase ? TeamService.CommandOutput : Output);
        _ = isOfDatabase ? story.Do(20, Fault.Isolate, Database).Do(40, Fault.Heal, Database) : story.CutOff(B);

        Assert.That(AtRisk(Killed(story)).EarlyCommits!.Missing, Is.EqualTo(4));
    }

    [TestCase("mailer", Story.Topic)]
    [TestCase(Name, "refunds")]
    public void Kill_AfterACommitOfAnotherGroupOrTopic_IsNotTested(string group, string topic)
    {
        var story = Blocked().Add(
            new GroupChanged("mailer", true) { At = S(9.8), Owner = "mailer" },
            new OffsetCommitted(group, topic, 0, 24) { At = S(25) });

        AssertRisk(story, KillRisk.CommitNotDue, Verdict.Inconclusive);
    }

    [TestCase(true, KillRisk.IntervalUnknown, Verdict.Inconclusive)]
    [TestCase(false, KillRisk.Real, Verdict.Passed)]
    public void Kill_WithoutACommitInterval_IsTestedOnlyWithoutAGroup(bool hasGroup, KillRisk risk, Verdict verdict)
    {
        var story = Blocked().Change<ServiceLearned>(learned => learned with { CommitInterval = null });

        AssertRisk(hasGroup ? story : story.WithoutGroup(), risk, verdict);
    }

    [TestCase(true, KillRisk.Real, Verdict.Passed)]
    [TestCase(false, KillRisk.NothingWaiting, Verdict.Inconclusive)]
    public void Kill_WhileNoBrokerIsReached_RisksOnlyRequests(bool overHttp, KillRisk risk, Verdict verdict)
    {
        var story = new ServiceStory(overHttp).CutOff(A, B, C).Arrive(20, 41, 42.5)
            .ChangeInputs(20, 39, input => overHttp ? input : input with { At = S(40.5) });

        AssertRisk(Killed(story), risk, verdict);
    }

    // The group mailer belongs to the first of two partitions, whose leader is cut off.
    [Test]
    public void Kill_WhileOneOfItsPossibleGroupsCannotCommit_IsNotTested()
    {
        var story = Blocked().Remove<GroupChanged>().Commit(12.6, 13, "mailer")
            .Lead(InternalTopics.Offsets, 2).Lead(InternalTopics.Offsets, 3, partition: 1)
            .Change<ServiceLearned>(learned => learned with { CommitInterval = S(1) });

        AssertRisk(story, KillRisk.CommitsBlocked, Verdict.Inconclusive);
    }

    [TestCase(1, KillRisk.NotWorking, Verdict.Inconclusive)]
    [TestCase(2, KillRisk.Real, Verdict.Passed)]
    public void Kill_AfterAStartWithoutAnOutput_NeedsAnInstanceThatHasWorked(int instances, KillRisk risk, Verdict verdict)
    {
        var story = Blocked().Commit(25, 24).Describe(service => service with { Instances = instances });
        var latest = story.Run.Scenario.Service!.InstanceNames[^1];

        AssertRisk(story.Add(new ServiceProcess(latest, ServiceChange.Started) { At = S(19.5) }), risk, verdict);
    }

    private static ServiceStory CommittingEarly(int lastEarly) => new ServiceStory()
        .Arrive(15, lastEarly, 25).Commit(23.5, lastEarly + 1).Arrive(26, 41, 42.5)
        .Do(26, Fault.Isolate, Database).Do(40.5, Fault.Kill).Do(40.8, Fault.Heal, Database).Do(41, Fault.Start);

    private static ServiceStory Blocked(bool overHttp = false) =>
        Killed(new ServiceStory(overHttp).CutOff(B).Arrive(20, 41, 42.5));

    private static ServiceStory Killed(ServiceStory story) => story.Do(30, Fault.Kill).Do(41, Fault.Start);

    private static InputsAtRisk AtRisk(ServiceStory story) => InputsAtRisk.At(story.Trial, S(30))!;

    private static void AssertRisk(ServiceStory story, KillRisk risk, Verdict verdict)
    {
        var fact = ServiceRisk.Check(story.Trial).Single();
        Assert.That((fact.Dangers.OfType<KillDanger>().Single().AtRisk!.Risk, fact.Verdict), Is.EqualTo((risk, verdict)));
    }
}
