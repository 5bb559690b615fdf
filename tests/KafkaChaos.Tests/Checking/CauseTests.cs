using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>A fault is planted, and the finding must name it and what would have helped; where nothing explains it, it must say neither.</summary>
internal sealed class CauseTests
{
    private static readonly string[] East = ["zookeeper-a-1", "kafka-a-1", "zookeeper-b-1", "kafka-b-1"];

    [Test]
    public void BothCopiesInASiteThatLostPower()
    {
        var lost = Losing(SiteWithoutPower()).Find("lost");
        Assert.That(lost.Statement, Is.EqualTo("1 of 222 acknowledged records were lost. The scenario allows no loss."));
        Assert.That(
            lost.Cause,
            Is.EqualTo("Both copies of every partition were in site east, which lost power at 30 s (step 1)."));
        Assert.That(lost.Remedy, Does.StartWith("Spread 3 voters over 3 sites, and spread 3 brokers over "));
        Assert.That(lost.Measured, Is.EqualTo(new Measure(1, Comparison.AtMost, 0, "records")));
        Assert.That(lost.Partitions, Is.EqualTo((string[])["orders/1"]));
        Assert.That(lost.Clients, Is.EqualTo((string[])[Story.Producer]));
    }

    [Test]
    public void Lost_TheOnlySiteLosesPower_AdvisesThreeSites()
    {
        var story = SiteWithoutPower();
        var topology = story.Scenario.Topology;
        story.Scenario = story.Scenario with { Topology = topology with { Zones = [.. topology.Zones.Select(zone => zone with { Domain = "east" })] } };
        story.Change<FaultRequested>(one => one.Fault == Fault.PowerOff, one => one with { Nodes = [.. topology.Nodes.Select(node => node.Name)] });
        foreach (var node in (string[])["zookeeper-c-1", "kafka-c-1"])
        {
            story.Add(new FaultApplied(0, Fault.PowerOff, node, S(30), S(30), S(30), "") { At = S(30.1) });
        }

        Assert.That(Losing(story).Find("lost").Remedy, Is.EqualTo("Spread 3 voters over 3 sites, and spread 3 brokers over 3 sites."));
    }

    [Test]
    public void AnAcknowledgementOfTheLeaderAlone()
    {
        var story = new Story();
        story.Scenario = story.Scenario with { Load = new Load(new ProducerLoad(6, Acks.Leader, false, 100)) };
        var lost = Losing(story, sequence: 19).Find("lost");
        Assert.That(lost.Cause, Is.EqualTo("With acks=1, only the leader has to have a record. "
            + "kafka-c-1 took over orders/1 at 26.9 s (after the kill of zookeeper-b-1, kafka-b-1) without it."));
        Assert.That(lost.Remedy, Is.EqualTo("Use acks=all."));
    }

    [TestCase(true, "Set unclean.leader.election.enable to false. Then a partition stays offline until an in-sync replica is back.")]
    [TestCase(false, "No setting is at fault. Report this with the run folder.")]
    public void AReplicaThatWasOutOfSync(bool allowed, string? remedy)
    {
        var story = new Story();
        story.Change<PartitionState>(state => state.Partition == 1 && state.At < S(20), state => state with { InSync = [1, 2] });
        story.Change<ClusterDescribed>(_ => true, one => one with { Kafka = new Dictionary<string, string>(one.Kafka) { ["unclean.leader.election.enable"] = allowed ? "true" : "false" } });
        var lost = Losing(story, sequence: 19).Find("lost");
        Assert.That(lost.Cause, Does.StartWith("kafka-c-1 became the leader of orders/1 at 26.9 s"));
        Assert.That(lost.Remedy, Is.EqualTo(remedy));
    }

    [Test]
    public void Loss_WithAcksAllAndEveryDiskKept_IsABrokenGuarantee() =>
        Assert.That(Losing(new Story()).Find("lost").ReasonCode, Is.EqualTo("guarantee-broken"));

    [Test]
    public void ALossThatNothingExplainsHasNoCauseAndNoAdvice()
    {
        // Without a view of the quorum, nothing proves that the metadata was safe.
        var story = Losing(new Story());
        story.Remove<MemberRole>();
        var lost = story.Find("lost");
        Assert.That((lost.Verdict, lost.Remedy), Is.EqualTo((Verdict.Failed, (string?)null)));
        Assert.That(lost.Cause, Is.EqualTo("Unexplained: 1 of 1 record. No fault was seen to take every copy."));
    }

    [Test]
    public void ALimitThatTheSettingsDoNotAllow()
    {
        var story = new Story();
        story.Scenario = story.Scenario with { Expect = story.Scenario.Expect with { UnavailableAtMost = S(5) } };
        var pause = story.Find("availability");
        Assert.That(pause.Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(pause.Cause, Does.Contain("kafka-b-1 was down (kill at 20 s)"));
        Assert.That(pause.Cause, Does.Contain("With this cluster's settings, it may take ").And.Contain("session 10 s").And.EndsWith("The scenario allows 5 s."));
        Assert.That(pause.Remedy, Does.StartWith("Shorten zookeeper.session.timeout.ms"));
    }

    [Test]
    public void AVoterWhoseDiskIsFullIsTheCauseOfAnOutageThatAMajorityCouldHaveEnded()
    {
        var story = PowerAndNetworkFaultTests.As(Fault.FillDisk, Fault.Empty);
        story.Change<QuorumWrite>(one => one.Invoked > S(20.5) && one.Invoked < S(40), one => one with { Outcome = Outcome.Unknown, Version = null });
        Assert.That(story.Find("quorum-windows").Cause, Does.Not.Contain("full disk"), "its process ended");
        story.Remove<NodeProcess>();
        Assert.That((story.Find("quorum-windows").Cause, story.Find("quorum-windows").Remedy), Is.EqualTo(
            ("zookeeper-b-1 could not write (full disk at 20 s), but still voted. Each leader that it elected then waited for it in vain.",
                "Free that disk, or stop zookeeper-b-1.")));
    }

    [Test]
    public void Outage_OfALeaderWithAFullDiskAndNoElection_SaysThatItKeptItsLead()
    {
        var story = PowerAndNetworkFaultTests.As(Fault.FillDisk, Fault.Empty);
        story.Change<QuorumWrite>(
            write => write.Invoked > S(20.5) && write.Invoked < S(40),
            write => write with { Outcome = Outcome.Unknown, Version = null });
        story.Remove<NodeProcess>();
        story.Remove<LogLine>();
        story.Remove<MemberRole>(role => role.At > S(20) && role.Mode == MemberMode.Leader);

        Assert.That(
            story.Find("quorum-windows").Cause,
            Is.EqualTo("zookeeper-b-1 could not write (full disk at 20 s), but did not give up its lead."));
    }

    [Test]
    public void ANodeThatTheMachineEndedIsTheCauseOfAllThatIsInDoubt()
    {
        var story = new Story();
        story.Add(CasualtyTests.OomKill("kafka-c-1", 49));
        var causes = story.Judge().Findings.Where(finding => finding.Verdict != Verdict.Passed).Select(finding => finding.Cause).Distinct();
        Assert.That(causes, Is.EqualTo((string[])["kafka-c-1 ended at 49 s (exit code 137, out of memory), which no step caused."]));
    }

    [TestCase(RunEnd.Cancelled, "cancelled before its end", "Someone stopped the run at 52 s, as Ctrl+C or the time limit of a CI job does.", "Run the scenario again and let it finish.")]
    [TestCase(RunEnd.Disturbed, "The run's network was removed while it went on.\n  where:    this machine\n  seen:     its bridge is gone\n  expected: a network that stays\n  do:       prune no networks beside a run", "The run's network was removed while it went on. Its bridge is gone.", "Prune no networks beside a run.")]
    [TestCase(RunEnd.Aborted, "the reassignment failed", "The reassignment failed.", null)]
    [TestCase(RunEnd.Aborted, "kafka-b-1 is already down", "kafka-b-1 is already down.", null)]
    public void ARunThatWasCutOffSaysByWhom(RunEnd how, string reason, string cause, string? remedy)
    {
        var story = new Story();
        story.Change<RunEnded>(_ => true, one => one with { How = how, Reason = reason });
        var finding = story.Find("completed");
        Assert.That((finding.Cause, finding.Remedy), Is.EqualTo((cause, remedy)));
        Assert.That(finding.Statement, Does.Not.Contain("\n"));
    }

    /// <summary>A record that was acknowledged is not found.</summary>
    private static Story Losing(Story story, long sequence = 36)
    {
        story.Remove<ReadRecord>(read => read.Partition == 1 && read.Sequence == sequence);
        return story;
    }

    /// <summary>Zones a and b are one site, have both replicas of every partition, and lose power at 30 s.</summary>
    private static Story SiteWithoutPower()
    {
        var story = new Story();
        var topology = story.Scenario.Topology;
        story.Scenario = story.Scenario with
        {
            Topology = topology with { Zones = [new("a", "east"), new("b", "east"), new("c", "west")], Topics = [topology.Topics[0] with { Replication = 2, MinInsyncReplicas = 2 }] },
        };
        story.Remove<FaultRequested>();
        story.Remove<FaultApplied>();
        story.Remove<NodeProcess>();
        story.Remove<PartitionState>();
        story.Change<ReplicaAssignment>(_ => true, one => one with { Replicas = [1, 2] });
        story.Add(new FaultRequested(0, Fault.PowerOff, East, "", "") { At = S(30) });
        foreach (var node in East)
        {
            story.Add(new FaultApplied(0, Fault.PowerOff, node, S(30), S(30), S(30), "") { At = S(30.1) });
        }

        foreach (var partition in Enumerable.Range(0, 3))
        {
            story.Add(new PartitionState(Story.Topic, partition, S(9.4), 1, 0, [1, 2], 1) { At = S(9.5) });
            story.Add(new PartitionState(Story.Topic, partition, S(45.9), 1, 1, [1, 2], 2) { At = S(46) });
        }

        return story;
    }
}
