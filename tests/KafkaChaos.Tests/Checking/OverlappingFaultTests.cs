using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>A fault is judged by what it did, also if another comes close to it.</summary>
internal sealed class OverlappingFaultTests
{
    private const string Broker = "kafka-b-1";

    [TestCase(Fault.HideName)]
    [TestCase(Fault.Isolate)]
    [TestCase(Fault.Slow)]
    public void Exit_WithAnotherStepRightAfterTheKill_IsTheKills(Fault next)
    {
        var story = new Story();
        story.Add(new FaultRequested(2, next, [Broker], "", "") { At = S(20.17) });

        Assert.That(story.Find("unexpected-exits").Verdict, Is.EqualTo(Verdict.Passed));
    }

    [Test]
    public void Exit_JustBeforeAKillThatFoundNoProcess_IsUnexpected()
    {
        var story = new Story();
        story.Add(new NodeProcess("kafka-a-1", ProcessChange.Exited, "exit code 1") { At = S(47.9) });
        story.Add(new FaultRequested(2, Fault.Kill, ["kafka-a-1"], "", "") { At = S(48) });
        story.Add(new FaultFailed(2, Fault.Kill, "kafka-a-1", "its process does not run") { At = S(48.01) });

        Assert.That(story.Find("unexpected-exits").Statement, Does.Contain("not caused by a step: kafka-a-1"));
    }

    [TestCase(Fault.Kill, 22, Verdict.Passed, Description = "a majority without processes is lost at once")]
    [TestCase(Fault.Pause, 22, Verdict.Passed, Description = "so is a frozen one")]
    [TestCase(Fault.Pause, 44, Verdict.Passed, Description = "something else kept it away")]
    public void Quorum_MajorityIsBackAfterASecond_WasTestedIfItWasLost(Fault fault, double writesAgain, Verdict verdict)
    {
        var story = Brief(fault, ["zookeeper-a-1", "zookeeper-b-1"], writesAgain);
        story.Scenario = story.Scenario with { Expect = new Expectations(QuorumElectedWithin: S(25)) };

        var quorum = story.Find("quorum");

        Assert.That((quorum.Verdict, quorum.NotTested), Is.EqualTo((verdict, verdict == Verdict.Inconclusive)), quorum.Statement);
    }

    [Test]
    public void Quorum_ThatMustSurviveTheBriefKillOfAMajority_Fails()
    {
        var story = Brief(Fault.Kill, ["zookeeper-a-1", "zookeeper-b-1"], writesAgain: 22);
        story.Scenario = story.Scenario with { Expect = new Expectations(QuorumSurvives: true) };

        Assert.That(story.Find("quorum").Verdict, Is.EqualTo(Verdict.Failed));
    }

    [TestCase(21.5, Verdict.Inconclusive)]
    [TestCase(38, Verdict.Failed)]
    public void Quorum_LeaderIsBackAfterASecond_FailsIfWritesStayAwayBeyondTheLimit(double writesAgain, Verdict verdict) =>
        Assert.That(Brief(Fault.Kill, ["zookeeper-b-1"], writesAgain).Find("quorum").Verdict, Is.EqualTo(verdict));

    [Test]
    public void Controller_NextBrokerDiesWhileThereIsNone_IsJudgedWithTheEarlierFault()
    {
        var story = new Story();
        story.Add(new FaultRequested(2, Fault.Kill, ["kafka-a-1"], "", "") { At = S(26.55) });
        story.Add(new FaultApplied(2, Fault.Kill, "kafka-a-1", S(26.55), S(26.6), S(26.56), "exit code 137") { At = S(26.6) });

        var findings = story.Judge().Findings.Where(finding => finding.Property == "controller");

        Assert.That(findings.Select(finding => finding.Verdict), Is.EqualTo([Verdict.Passed, Verdict.Passed]));
    }

    // The fault lasts from 20 s to 21 s.
    private static Story Brief(Fault fault, string[] voters, double writesAgain)
    {
        var story = new Story();
        var undo = FaultKind.Of(fault).Undo!.Value;
        Step[] steps = [new("outage", S(10), fault, new Target.Nodes(voters)), new(null, S(1), undo, new Target.SameAs("outage"))];
        story.Scenario = story.Scenario with { Steps = steps };
        story.Keep(story.Events.Where(recorded => recorded is not (FaultRequested or FaultApplied or NodeProcess)));
        story.Add(new FaultRequested(0, fault, voters, "", "") { At = S(20) });
        story.Add(new FaultRequested(1, undo, voters, "", "") { At = S(21) });
        foreach (var voter in voters)
        {
            story.Add(new FaultApplied(0, fault, voter, S(20), S(20.1), S(20.03), "") { At = S(20.1) });
            story.Add(new MemberRole(voter, S(20), MemberMode.Silent, null) { At = S(20.1) });
            story.Add(new FaultApplied(1, undo, voter, S(21), S(21.2), S(21.1), "") { At = S(21.2) });
        }

        story.Change<QuorumWrite>(
            write => write.Invoked > S(20) && write.Invoked < S(writesAgain),
            write => write with { Outcome = Outcome.Unknown, Version = null });
        return story;
    }
}
