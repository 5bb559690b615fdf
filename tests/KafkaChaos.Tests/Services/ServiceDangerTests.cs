using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Tests.Checking;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Services.ServiceStory;

namespace KafkaChaos.Tests.Services;

/// <summary>Which failures must prove that they met a service, and which need nothing.</summary>
internal sealed class ServiceDangerTests
{
    [TestCase(Fault.Kill, Fault.Start)]
    [TestCase(Fault.Stop, Fault.Start)]
    [TestCase(Fault.Pause, Fault.Resume)]
    public void Downtime_WithoutAnOutage_PassesAndCountsItsInputs(Fault fault, Fault undo)
    {
        var fact = RiskOf(new ServiceStory().Do(19.5, fault).Do(29.5, undo).Arrive(20, 29, 30));

        Assert.That(fact.Verdict, Is.EqualTo(Verdict.Passed));
        Assert.That(fact.Dangers.Cast<DowntimeDanger>().Single().Inputs, Is.EqualTo(10));
    }

    [TestCase(true, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(false, ExpectedResult = Verdict.Passed)]
    public Verdict Kill_BeforeACommitIsDue_MustProveItsRiskOnlyIfAStepAimedIt(bool isByStep)
    {
        var story = new ServiceStory().CutOff(B).Arrive(20, 41, 42.5).Do(25, Fault.Kill).Do(41, Fault.Start);
        return RiskOf(isByStep ? story : WithItsZone(story)).Verdict;
    }

    // The service takes 2 s to start, and the brokers return 1 s after its start.
    [TestCase(Fault.Kill, 3, true, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(Fault.Kill, 3, false, ExpectedResult = Verdict.Passed)]
    [TestCase(Fault.Kill, 2, true, ExpectedResult = Verdict.Passed)]
    [TestCase(Fault.Isolate, 3, true, ExpectedResult = Verdict.Passed)]
    public Verdict Start_LateInAnOutage_MissesOnlyAsAStepWhileAllBrokersAreDown(Fault fault, int brokers, bool isByStep)
    {
        var story = new ServiceStory().Do(19, Fault.Stop).Do(39, Fault.Start).Arrive(19, 41, 42.5);
        var hit = new[] { A, B, C }[..brokers];
        _ = fault == Fault.Kill ? story.Run.Do(20, fault, hit).Do(40, Fault.Start, hit) : story.CutOff(hit).Run;
        return RiskOf(isByStep ? story : WithItsZone(story)).Verdict;
    }

    [TestCase(Output, true, ExpectedResult = Verdict.Passed)]
    [TestCase(Output, false, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(InternalTopics.Transactions, false, ExpectedResult = Verdict.Passed)]
    public Verdict Kill_OfTheLeaderOfATopic_NeedsAnInputOnlyIfTheServiceUsesThat(string topic, bool hasInputs)
    {
        var story = new ServiceStory().Lead(InternalTopics.Transactions, 2);
        story.Run.Do(hasInputs ? 19.5 : 20.2, Fault.Kill, B).Do(20.8, Fault.Start, B);
        return RiskOf(AimedAt(story, new Target.LeaderOf(topic, 0))).Verdict;
    }

    [TestCase(9, Verdict.Passed)]
    [TestCase(0, Verdict.Inconclusive)]
    public void SecondOutageOfADatabase_NeedsADroppedPacketOfItsOwn(long packets, Verdict verdict)
    {
        var story = new ServiceStory().Arrive(20, 24, 25.5)
            .Do(20, Fault.Isolate, Database).Do(25, Fault.Heal, Database)
            .Do(30, Fault.Isolate, Database).Do(35, Fault.Heal, Database)
            .Change<ServiceFault>(fault => fault.At == S(35) ? fault with { Packets = packets } : fault);

        var fact = RiskOf(story);

        Assert.That(fact.Verdict, Is.EqualTo(verdict));
        Assert.That(fact.Dangers.Cast<OutageDanger>().Last().Reach.HasHit, Is.EqualTo(packets > 0));
    }

    [TestCase(true, ExpectedResult = Verdict.Passed)]
    [TestCase(false, ExpectedResult = Verdict.Inconclusive)]
    public Verdict LongOutageOfADatabase_NeedsAnInputThatItHeldUp(bool holdsUp)
    {
        var story = WithOutageOf(25);
        return RiskOf(holdsUp ? story.Arrive(16, 40, 41.5) : story).Verdict;
    }

    [Test]
    public void LongOutage_OfAServiceThatSpreadsItsInputsOverOutputs_IsTestedByThoseThatWait()
    {
        string[] outputs = [Output, "refunds", "credits"];
        var story = WithOutageOf(25).Arrive(16, 40, 41.5)
            .Describe(service => service with { OutputTopics = outputs })
            .Change<ServiceOutput>(seen => seen with { Source = outputs[seen.Number % 3] });

        var fact = RiskOf(story);

        Assert.That(fact.Verdict, Is.EqualTo(Verdict.Passed));
        Assert.That(fact.Dangers.Cast<OutlivedDanger>().Single().Wait, Is.EqualTo(S(25)));
    }

    [TestCase(RunEnd.Completed, 1)]
    [TestCase(RunEnd.Cancelled, 0)]
    public void Risk_OfAKillThatMissed_IsJudgedOnlyInACompleteRun(RunEnd how, int facts)
    {
        var story = new ServiceStory().Do(30, Fault.Kill, afterCommit: true)
            .Change<RunEnded>(end => end with { How = how });

        Assert.That(ServiceRisk.Check(story.Trial).Count(), Is.EqualTo(facts));
    }

    [TestCase(Name, null)]
    [TestCase("biling", ServiceWorkDoubt.NamedGroupUnseen)]
    public void Work_WithANamedGroup_NeedsToSeeThatGroup(string group, ServiceWorkDoubt? doubt)
    {
        var story = new ServiceStory().Describe(service => service with { Group = group });

        Assert.That(ServiceWork.Check(story.Trial).Single().Doubt, Is.EqualTo(doubt));
    }

    // Older runs learned nothing in the warm-up, and so had no stand-in for a coordinator.
    [TestCase(Name, ServiceWorkDoubt.NoCoordinator)]
    [TestCase("audit", null)]
    public void Work_InAnOlderRunWithoutAGroup_IsInDoubtIfAStepAimedAtItsCoordinator(string aim, ServiceWorkDoubt? doubt)
    {
        var story = new ServiceStory().WithoutGroup().Remove<ServiceLearned>();
        story.Run.Do(20, Fault.Kill, C).Do(40, Fault.Start, C);

        var fact = ServiceWork.Check(AimedAt(story, Target.GroupCoordinator(aim)).Trial).Single();

        Assert.That(fact.Doubt, Is.EqualTo(doubt));
    }

    [Test]
    public void Downtimes_OfSeveralInstances_EachEndWithTheirOwnUndo()
    {
        var story = new ServiceStory().Describe(service => service with { Instances = 2 })
            .Do(19.5, Fault.Pause).Do(20.5, Fault.Pause, "billing.2")
            .Do(22.5, Fault.Resume).Do(25.5, Fault.Resume, "billing.2")
            .Do(30.5, Fault.Pause).Do(32.5, Fault.Resume);

        var inputs = RiskOf(story).Dangers.Cast<DowntimeDanger>().Select(downtime => downtime.Inputs);

        Assert.That(inputs, Is.EqualTo((int[])[3, 5, 2]));
    }

    [Test]
    public void Kill_AfterACommitWithoutAnOutage_IsNotTested() => Assert.That(
        RiskOf(new ServiceStory().Do(30, Fault.Kill, afterCommit: true).Do(31, Fault.Start)).Verdict,
        Is.EqualTo(Verdict.Inconclusive));

    [Test]
    public void Start_AfterAnOutageOfAllBrokers_NeedsNothing()
    {
        var story = new ServiceStory().Do(39, Fault.Stop).Do(41, Fault.Start).Arrive(20, 41, 42.5);
        story.Run.Do(20, Fault.Kill, A, B, C).Do(40, Fault.Start, A, B, C);

        Assert.That(RiskOf(story).Verdict, Is.EqualTo(Verdict.Passed));
    }

    // The service used only the output, which broker 2 leads, and its coordinator, broker 3.
    [TestCase(A, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(B, ExpectedResult = Verdict.Passed)]
    [TestCase(C, ExpectedResult = Verdict.Passed)]
    public Verdict Cut_ThatIsAimedAtTheService_MustHitWhatItUsed(string broker) =>
        RiskOf(AimedAt(new ServiceStory().CutOff(broker), new Target.OutputLeader(Name))).Verdict;

    [Test]
    public void Outage_OfTwoContainers_NeedsADroppedPacketOfOne()
    {
        var story = new ServiceStory().Do(20, Fault.Isolate, Database).Do(30, Fault.Heal, Database).Add(
            new ServiceFault("cache", Fault.Isolate) { At = S(19.9), ServiceStep = 0 },
            new ServiceFault("cache", Fault.Heal) { At = S(29.9), ServiceStep = 1, Packets = 0 });

        var fact = RiskOf(story.Arrive(20, 29, 30.5));

        Assert.That(fact.Verdict, Is.EqualTo(Verdict.Passed));
        Assert.That(fact.Dangers.Cast<OutageDanger>().Single().Reach.HeldUp, Is.EqualTo(9));
    }

    [TestCase(20, ExpectedResult = Verdict.Passed)]
    [TestCase(25, ExpectedResult = Verdict.Inconclusive)]
    public Verdict OutageOfADatabase_ThatFoundNoContainer_IsMissedOnlyIfItWasToBeLong(int seconds)
    {
        var story = WithOutageOf(seconds).Remove<ServiceFault>().Do(41.2, Fault.Pause).Do(41.5, Fault.Resume);
        return RiskOf(story).Verdict;
    }

    [Test]
    public void LongOutage_ThatBlocksOneOfTwoOutputs_IsTested()
    {
        var story = WithOutageOf(25).Describe(service => service with { OutputCommand = "list" })
            .CopyTo(TeamService.CommandOutput).Arrive(16, 40, 41.5, TeamService.CommandOutput);

        Assert.That(RiskOf(story).Verdict, Is.EqualTo(Verdict.Passed));
    }

    // A service has a request from its start, but a record only when Kafka has acknowledged it.
    [TestCase(true, ExpectedResult = Verdict.Passed)]
    [TestCase(false, ExpectedResult = Verdict.Inconclusive)]
    public Verdict LongOutage_WhoseInputsAreAcceptedAfterIt_HeldUpOnlyRequests(bool overHttp) =>
        RiskOf(WithOutageOf(25, overHttp).ChangeInputs(16, 40, input => input with { At = S(41.4) }).Arrive(16, 40, 41.5))
            .Verdict;

    [Test]
    public void Kill_OfABrokerBesideALongOutage_NeedNotHoldUpAnInput()
    {
        var story = WithOutageOf(25).Arrive(16, 40, 41.5);
        story.Run.Do(41.6, Fault.Kill, B).Do(45, Fault.Start, B);

        Assert.That(RiskOf(AimedAt(story, new Target.OutputLeader(Name))).Verdict, Is.EqualTo(Verdict.Passed));
    }

    private static ServiceRiskFact RiskOf(ServiceStory story) => ServiceRisk.Check(story.Trial).Single();

    private static ServiceStory WithOutageOf(int seconds, bool overHttp = false) => new ServiceStory(overHttp)
        .Do(16, Fault.Isolate, Database).Do(16 + seconds, Fault.Heal, Database)
        .Describe(service => service with { Steps = [service.Steps[0], service.Steps[1] with { After = S(seconds) }] });

    private static ServiceStory WithItsZone(ServiceStory story) => story
        .Describe(service => service with { Steps = [], Zones = ["a"] })
        .Change<ServiceFault>(fault => fault with { ServiceStep = null });

    private static ServiceStory AimedAt(ServiceStory story, Target target)
    {
        var steps = story.Run.Scenario.Steps;
        story.Run.Scenario = story.Run.Scenario with { Steps = [steps[0] with { Target = target }, .. steps.Skip(1)] };
        return story;
    }
}
