using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>A run counts only if KafkaChaos finished, kept up, launched the right software, and cleaned up.</summary>
internal sealed class OwnWorkGuardTests
{
    [Test]
    public void Completed_RunEndsWithoutAReason_PassesOnlyIfItCameToItsEnd([Values] RunEnd how)
    {
        var story = new Story();
        story.Change<RunEnded>(_ => true, end => end with { How = how });

        var verdict = Find("completed", story).Verdict;

        Assert.That(verdict, Is.EqualTo(how == RunEnd.Completed ? Verdict.Passed : Verdict.Inconclusive));
    }

    [TestCase(20, 30, Verdict.Passed)]
    [TestCase(20, 31, Verdict.Inconclusive)]
    [TestCase(10, 50, Verdict.Inconclusive)]
    public void Harness_SamplesPause_MayMissTenSeconds(double from, double until, Verdict verdict)
    {
        var story = new Story();
        story.Remove<HarnessLag>(sample => sample.At > S(from) && sample.At < S(until));

        Assert.That(Find("harness", story).Verdict, Is.EqualTo(verdict));
    }

    // The first sample has no earlier one to compare the clock with.
    [TestCase(-0.2, Verdict.Passed)]
    [TestCase(-0.3, Verdict.Inconclusive)]
    public void Harness_WallClockIsSetBackOnce_MayMoveBy200Milliseconds(double drift, Verdict verdict)
    {
        var story = new Story();
        story.Change<HarnessLag>(sample => sample.At == S(11), sample => sample with { ClockDrift = null });
        story.Change<HarnessLag>(sample => sample.At == S(30), sample => sample with { ClockDrift = S(drift) });

        Assert.That(Find("harness", story).Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void Harness_PressureWasNotSampled_ReportsNoWaitAndNoEstimate()
    {
        var fact = (HarnessFact)Find("harness", new Story()).Fact!;

        Assert.That(fact.Starved, Is.Null);
        Assert.That(fact.IsStarvedEstimated, Is.False);
    }

    // A quarter of the default fetch timeout is 0.5 s.
    [TestCase(0.5, Verdict.Passed)]
    [TestCase(0.6, Verdict.Inconclusive)]
    public void Harness_KRaftHasNoBrokers_MayLagByAQuarterOfTheFetchTimeout(double lag, Verdict verdict)
    {
        var story = WithoutBrokers(KRaftStory.Of(combined: false));
        story.Add(new HarnessLag(S(lag)) { At = S(30.5) });

        Assert.That(Find("harness", story).Verdict, Is.EqualTo(verdict));
    }

    [TestCase(true, Verdict.Passed)]
    [TestCase(false, Verdict.Inconclusive)]
    public void Leftovers_ContainerRemains_PassesOnlyIfItWasToBeKept(bool isKept, Verdict verdict)
    {
        var story = new Story();
        story.Change<LeftoverAudit>(_ => true, audit => audit with { Items = [A], Kept = isKept });

        Assert.That(Find("leftovers", story).Verdict, Is.EqualTo(verdict));
    }

    [TestCase(true, Verdict.Passed, A, B)]
    [TestCase(true, Verdict.Inconclusive, A, B, C)]
    [TestCase(false, Verdict.Passed, A, B, C)]
    public void Software_BrokersLogNoVersion_NeedsOneOfTheReleaseInANewHistory(
        bool isCurrent, Verdict verdict, params string[] silent)
    {
        var story = new Story().InFormat(isCurrent ? HistoryFormat.Version : 4).LogVersions();
        story.Remove<LogLine>(line => silent.Contains(line.Node));

        Assert.That(Find("software", story).Verdict, Is.EqualTo(verdict));
    }

    [TestCase(false, "3.8.4", Verdict.Passed)]
    [TestCase(false, "3.7.1", Verdict.Inconclusive)]
    [TestCase(true, "3.8.4", Verdict.Inconclusive)]
    public void Software_RunChoseAnotherZooKeeper_PassesOnlyWithoutBrokersAndIfAllRanIt(
        bool hasBrokers, string logged, Verdict verdict)
    {
        var story = hasBrokers ? Quiet() : WithoutBrokers(Quiet());
        story.Change<ClusterDescribed>(_ => true, cluster => cluster with
        {
            Software = cluster.Software.ToDictionary(
                node => node.Key, node => node.Value.Replace("3.9.4", "3.8.4", StringComparison.Ordinal)),
        });
        story.Add(new LogLine(ClaimStory.VoterA, LogSign.Release, $"zookeeper.version={logged}-abc") { At = S(1) });

        Assert.That(Find("software", story).Verdict, Is.EqualTo(verdict));
    }

    // The polls either end too soon, or place the new controller between 6.55 s and 6.65 s after the kill.
    [Test]
    public void Controller_PollsCannotTell_NamesWhatTheyMissed([Values] bool isReplaced)
    {
        var story = new Story().Expecting(new(LeadersElectedWithin: S(6.6)));
        if (!isReplaced)
        {
            story.Remove<ControllerSeen>(seen => seen.At > S(23));
            story.Remove<ObserverLooked>(poll => poll.At > S(23));
            story.Change<ObserverEnded>(_ => true, ended => ended with { Last = S(22.05) });
        }

        var reason = isReplaced ? PollReasons.ControllerJustInTime : PollReasons.StoppedEarly;

        var finding = Find("controller", story);

        Assert.That((finding.Verdict, finding.Cause), Is.EqualTo((Verdict.Inconclusive, reason.Cause)));
    }

    // A quieter machine helps only if the fault left time for an election.
    [TestCase(5, true)]
    [TestCase(35, false)]
    public void Quorum_ProbeStopsAtTheFault_BlamesTheMachineOnlyIfTheFaultOutlastedTheLimit(double limit, bool isBlamed)
    {
        var story = new Story().Expecting(new(QuorumElectedWithin: S(limit)));
        story.Remove<QuorumWrite>(write => write.Invoked > S(19.9));

        var finding = Find("quorum", story);

        Assert.That(finding.Verdict, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(finding.ReasonCode == ReasonCodes.HostOverloaded, Is.EqualTo(isBlamed));
    }

    private static Story WithoutBrokers(Story story)
    {
        var topology = story.Scenario.Topology;
        var voters = topology with { Nodes = [.. topology.Members], Topics = [] };
        story.Scenario = story.Scenario with { Topology = voters, Load = null };
        story.Keep(story.Events.Where(recorded => recorded
            is RunStarted or PhaseBegan or RunEnded or ClusterDescribed or HarnessLag or ObserverLooked or ObserverEnded));
        return story;
    }

    private static Finding Find(string check, Story story) => Checks.Run(check, story.Trial).Single();
}
