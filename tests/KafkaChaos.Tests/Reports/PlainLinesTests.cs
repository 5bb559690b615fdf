using System.Globalization;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Tests.Checking;
using NUnit.Framework;
using static KafkaChaos.Tests.Reports.Sample;

namespace KafkaChaos.Tests.Reports;

public sealed class PlainLinesTests
{
    [Test]
    public void Status_InternalPartitionHasNoLeader_CountsIt()
    {
        var story = new NotableChange(Scenario());
        var state = new PartitionState(InternalTopics.Offsets, 1, At(1), 1, 0, [1], 1) { At = At(1) };

        story.Add(new PhaseBegan(Phase.Load) { At = At(1) });
        story.Add(state);
        story.Add(state with { Leader = -1 });

        Assert.That(StatusLine.Of(story, 0), Does.Contain("0 of 2 partitions have a leader"));
    }

    [Test]
    public void Status_BrokersStartAfterAPowerFailure_CountsNoPartitionOfTheirs()
    {
        var story = new NotableChange(Scenario());
        story.Add(new PhaseBegan(Phase.Load) { At = At(1) });
        story.Add(new BrokerRegistration(1, At(1), true, 20) { At = At(1) });
        story.Add(new ReplicaAssignment("orders", 0, [1]) { At = At(1) });
        story.Add(new PartitionState("orders", 0, At(1), 1, 0, [1], 1) { At = At(1) });
        Assert.That(StatusLine.Of(story, 0), Does.EndWith("1 of 1 partitions have a leader, 1 are fully in sync"));

        story.Add(new NodeProcess("kafka-a-1", ProcessChange.Exited, "") { At = At(2) });
        story.Add(new NodeProcess("kafka-a-1", ProcessChange.Started, "") { At = At(3) });

        Assert.That(StatusLine.Of(story, 0), Does.EndWith("0 of 1 partitions have a leader, 0 are fully in sync"));
    }

    // Pollers record only changes, and a short pause may show them none.
    [Test]
    public void Status_NodesAreResumedUnnoticed_CountsThemAndTheirPartitions()
    {
        string[] nodes = ["zookeeper-a-1", "kafka-a-1"];
        var story = new NotableChange(Scenario());
        story.Add(new PhaseBegan(Phase.Load) { At = At(1) });
        story.Add(new MemberRole("zookeeper-a-1", At(1), MemberMode.Leader, 1) { At = At(1) });
        story.Add(new BrokerRegistration(1, At(1), true, 20) { At = At(1) });
        story.Add(new ReplicaAssignment("orders", 0, [1]) { At = At(1) });
        story.Add(new PartitionState("orders", 0, At(1), 1, 0, [1], 1) { At = At(1) });

        Assert.That(After(0, Fault.Pause), Does.EndWith("0 of 4 nodes up, 0 of 1 partitions have a leader, 0 are fully in sync"));
        Assert.That(After(1, Fault.Resume), Does.EndWith("2 of 4 nodes up, 1 of 1 partitions have a leader, 1 are fully in sync"));

        string After(int step, Fault fault)
        {
            var at = At(2 + step);
            story.Add(new FaultRequested(step, fault, nodes, "named", "freezer") { At = at });
            Array.ForEach(nodes, node => story.Add(new FaultApplied(step, fault, node, at, at, at, "done") { At = at }));
            return StatusLine.Of(story, 0);
        }
    }

    [Test]
    public void Wait_GoesOn_IsToldWheneverItSeesSomethingElse()
    {
        var lines = new PlainLines(Scenario(), isVerbose: true);
        var wait = new StillWaiting(At(1), At(60), "a leader", "none") { At = At(6) };

        var told = new[] { wait, wait with { At = At(11) }, wait with { At = At(16), Seen = "an election" } }.SelectMany(lines.Add);

        Assert.That(told.ToList(), Is.EqualTo((string[])
        [
            "    +6.000 s  waiting up to 60 s for a leader; last seen: none",
            "   +16.000 s  waiting up to 60 s for a leader; last seen: an election",
        ]));
    }

    [Test]
    public void Start_SomeZonesAreEmpty_NamesOnlyTheOthers()
    {
        var lines = new PlainLines(Scenario() with { Topology = TestLayout.Named("six-servers-in-a-and-c").Topology }, isVerbose: true);

        Assert.That(lines.Add(new PhaseBegan(Phase.StartingCluster) { At = At(1) }), Has.One.EndsWith("3 brokers in zones a, c"));
    }

    [Test]
    public void AKillAndAStartAreToldInLines()
    {
        string[] expected =
        [
            "    +0.001 s  starting the cluster: 2 ZooKeeper nodes, 2 brokers in zones a, b",
            "    +5.000 s    1 of 4 nodes up",
            "    +5.500 s  zookeeper-b-1 leads ZooKeeper (epoch 1)",
            "    +7.000 s  kafka-a-1 is registered",
            "    +7.000 s  kafka-b-1 is registered",
            "    +7.000 s  kafka-b-1 is the controller (epoch 1)",
            "    +8.000 s  all replicas of 1 partition are in sync",
            "    +9.000 s  load: 200 records per second",
            "   +10.000 s    0 acks/s, 0 acknowledged, 4 of 4 nodes up, 1 of 1 partitions have a leader, 1 are fully in sync",
            "   +12.000 s  step 1 of 2: kill zookeeper-b-1, kafka-b-1 (zookeeper-leader is zookeeper-b-1, in zone b)",
            "   +12.000 s  zookeeper-b-1 was killed (exit code 137)",
            "   +12.000 s  kafka-b-1 was killed (exit code 137)",
            "   +12.100 s  zookeeper-a-1 stopped serving, because of an election or a lost quorum",
            "   +15.000 s    300 acks/s, 1,500 acknowledged, 1 of 4 nodes up, 0 of 1 partitions have a leader, 0 are fully in sync",
            "   +18.000 s  kafka-b-1 is no longer registered",
            "   +18.000 s  there is no controller",
            "   +18.200 s  the controller moved from kafka-b-1 to kafka-a-1 (epoch 2)",
            "   +18.300 s  replicas fell out of sync: 0 of 1 partitions are fully in sync",
            "   +32.000 s  step 2 of 2: start zookeeper-b-1, kafka-b-1 (as outage)",
            "   +32.200 s  kafka-b-1 runs again",
            "   +34.000 s  start of kafka-b-1 is done (registered, after 2 starts)",
            "   +40.000 s  ABORTED: kafka-b-1 does not serve.",
            "   +41.000 s  LEFT BEHIND: network kafkachaos-x",
        ];
        Assert.That(Told(), Is.EqualTo(expected));
    }

    [Test]
    public void Log_WithoutVerbose_HasThePhasesTheStepsAndWhatWentWrong()
    {
        string[] expected =
        [
            "    +0.001 s  starting the cluster: 2 ZooKeeper nodes, 2 brokers in zones a, b",
            "    +9.000 s  load: 200 records per second",
            "   +12.000 s  step 1 of 2: kill zookeeper-b-1 and kafka-b-1",
            "   +32.000 s  step 2 of 2: start zookeeper-b-1 and kafka-b-1",
            "   +40.000 s  ABORTED: kafka-b-1 does not serve.",
            "   +41.000 s  LEFT BEHIND: network kafkachaos-x",
        ];
        Assert.That(Told(isVerbose: false), Is.EqualTo(expected));
    }

    [TestCase(0.1, new[] { "   +15.000 s  no write succeeded for 5 s", "   +25.000 s  writes resumed" })]
    [TestCase(9, new string[0], Description = "a slow load")]
    public void Log_WritesStopAndResume_TellsBothOnce(double interval, string[] expected)
    {
        var lines = new PlainLines(Scenario(), isVerbose: false);
        _ = lines.Add(new PhaseBegan(Phase.Load) { At = At(0) }).ToList();
        var told = new List<string>();
        foreach (var now in new[] { 5, 10, 15, 20, 25 })
        {
            for (var at = now - 5.0; at < now && now is not (15 or 20); at += interval)
            {
                lines.Add(new Acknowledgement("p", "orders", 0, null, At(at)));
            }

            told.AddRange(lines.Tick(At(now)));
        }

        Assert.That(told, Is.EqualTo(expected));
    }

    [Test]
    public void Log_WritesResumeBetweenTwoStatuses_TellsItAtOnce()
    {
        var lines = new PlainLines(Scenario(), isVerbose: false);
        _ = lines.Add(new PhaseBegan(Phase.Load) { At = At(0) }).ToList();
        for (var at = 0.0; at < 5; at += 0.1)
        {
            lines.Add(new Acknowledgement("p", "orders", 0, null, At(at)));
        }

        _ = lines.Tick(At(5)).Concat(lines.Tick(At(10))).ToList();
        lines.Add(new Acknowledgement("p", "orders", 0, null, At(10.5)));

        Assert.That(lines.Tick(At(11)), Is.EqualTo(["   +11.000 s  writes resumed"]));
        Assert.That(lines.Tick(At(15)), Is.Empty);
    }

    [Test]
    public void Status_WhileAStepIsPutOff_SaysForWhom()
    {
        var lines = new PlainLines(Scenario(), isVerbose: false);
        _ = lines.Add(new PhaseBegan(Phase.Load) { At = At(0) }).ToList();
        _ = lines.Add(new StillWaiting(At(8), At(95), "relay to carry on", "") { At = At(33) }).ToList();

        Assert.That(lines.Tick(At(35)), Has.One.EndsWith("; waiting up to 95 s for relay to carry on"));
    }

    [Test]
    public void Log_NothingChangesForHours_HasRareSignsOfLife()
    {
        var lines = new PlainLines(Scenario(), isVerbose: false);
        _ = lines.Add(new PhaseBegan(Phase.Load) { At = At(0) }).ToList();

        var signs = Enumerable.Range(1, 7200).Where(second => lines.Tick(At(second)).ToList().Count > 0).ToList();

        Assert.That(signs[..2], Is.EqualTo((int[])[30, 60]));
        Assert.That(signs.Zip(signs.Skip(1), (earlier, later) => later - earlier), Has.All.InRange(30, 300));
        Assert.That(signs, Has.Count.LessThan(40));
    }

    [Test]
    public void Start_OfAnIsolatedNode_DoesNotSayThatItServes()
    {
        var start = new FaultApplied(2, Fault.Start, "kafka-a-1", At(9), At(10), At(9.5), "it is isolated") { At = At(10) };

        Assert.That(
            new PlainLines(Scenario(), isVerbose: true).Add(start).Single(),
            Is.EqualTo("   +10.000 s  start of kafka-a-1 is done (it is isolated)"));
    }

    [Test]
    public void AnotherCultureChangesNothing()
    {
        var expected = Told();
        var before = CultureInfo.CurrentCulture;
        try
        {
            CultureInfo.CurrentCulture = Russian();
            Assert.That(Told(), Is.EqualTo(expected));
        }
        finally
        {
            CultureInfo.CurrentCulture = before;
        }
    }

    [Test]
    public void Process_ThatEndsUnasked_IsTold([Values] bool isVerbose)
    {
        var lines = new PlainLines(Scenario(), isVerbose);
        _ = lines.Add(new NodeProcess("kafka-a-1", ProcessChange.Started, "running") { At = At(1) }).ToList();
        Assert.That(
            lines.Add(new NodeProcess("kafka-a-1", ProcessChange.Exited, "exit code 1") { At = At(2.5) }).Single(),
            Is.EqualTo("    +2.500 s  kafka-a-1 exited (exit code 1)"));
    }

    [Test]
    public void NoElectionIsClaimedOfAControllerWhoseLeaderIsSilent()
    {
        var scenario = KRaftStory.Of(combined: false).Scenario;
        var (lines, name) = (new PlainLines(scenario, isVerbose: true), scenario.Topology.Controllers.First().Name);
        _ = lines.Add(new NodeProcess(name, ProcessChange.Started, "running") { At = At(1) }).ToList();
        _ = lines.Add(new MemberRole(name, At(1.9), MemberMode.Follower, 1) { At = At(2) }).ToList();
        Assert.That(
            lines.Add(new MemberRole(name, At(2.9), MemberMode.NotServing, null) { At = At(3) }).Single(),
            Is.EqualTo($"    +3.000 s  {name} follows no leader that answers"));
    }

    [Test]
    public void AReasonCannotWriteToTheTerminal()
    {
        var lines = new PlainLines(Scenario(), isVerbose: true);
        Assert.That(
            lines.Add(new FaultFailed(0, Fault.Kill, "kafka-a-1", "no\u001b[2J\r\nsuch [red]thing[/]") { At = At(1) }).Single(),
            Is.EqualTo("    +1.000 s  kill of kafka-a-1 FAILED: no\uFFFD[2J such [red]thing[/]"));
    }

    [Test]
    public void Failure_OfAStepOnSeveralNodes_HasItsStackTraceOnceAndShort()
    {
        var lines = new PlainLines(Scenario(), isVerbose: true);
        var trace = string.Concat(Enumerable.Repeat("\n  at kafka.Kafka.main(Kafka.scala)", 50));
        var failure = new FaultFailed(0, Fault.Upgrade, "kafka-a-1", $"kafka-a-1 does not serve.{trace}") { At = At(1) };

        Assert.That(lines.Add(failure).Single(), Does.Contain("does not serve").And.Length.LessThan(500));
        Assert.That(lines.Add(failure with { Node = "kafka-b-1" }).Single(), Does.EndWith("FAILED for the same reason"));
    }

    private static List<string> Told(bool isVerbose = true)
    {
        var lines = new PlainLines(Scenario(), isVerbose);
        var told = new List<string>();
        Add(new PhaseBegan(Phase.StartingCluster) { At = At(0.001) });
        Add(new NodeProcess("zookeeper-a-1", ProcessChange.Started, "running") { At = At(2) });
        Add(new MemberRole("zookeeper-a-1", At(2.9), MemberMode.NotServing, null) { At = At(3) });
        Add(new MemberRole("zookeeper-a-1", At(3.9), MemberMode.Follower, 1) { At = At(4) });
        told.AddRange(lines.Tick(At(4.9)));
        told.AddRange(lines.Tick(At(5)));
        told.AddRange(lines.Tick(At(5.2)));
        Add(new MemberRole("zookeeper-b-1", At(5.4), MemberMode.Leader, 1) { At = At(5.5) });
        Add(new BrokerRegistration(1, At(6.9), true, 20) { At = At(7) });
        Add(new BrokerRegistration(2, At(6.9), true, 21) { At = At(7) });
        Add(new ControllerSeen(At(6.9), 2, 1) { At = At(7) });
        Add(new PartitionState("orders", 0, At(7.9), 2, 0, [2, 1], 1) { At = At(8) });
        Add(new PhaseBegan(Phase.Load) { At = At(9) });
        told.AddRange(lines.Tick(At(10)));
        Add(new FaultRequested(0, Fault.Kill, ["zookeeper-b-1", "kafka-b-1"], "zookeeper-leader is zookeeper-b-1, in zone b", "parallel Docker API calls") { At = At(12) });
        Add(new NodeProcess("zookeeper-b-1", ProcessChange.Exited, "exit code 137") { At = At(12.004) });
        Add(new FaultApplied(0, Fault.Kill, "zookeeper-b-1", At(12), At(12.1), At(12.004), "exit code 137") { At = At(12.1) });
        Add(new FaultApplied(0, Fault.Kill, "kafka-b-1", At(12), At(12.1), At(12.005), "exit code 137") { At = At(12.1) });
        Add(new NodeProcess("kafka-b-1", ProcessChange.Exited, "exit code 137") { At = At(12.005) });
        Add(new MemberRole("zookeeper-b-1", At(12), MemberMode.Silent, null) { At = At(12.1) });
        Add(new MemberRole("zookeeper-a-1", At(12), MemberMode.NotServing, null) { At = At(12.1) });
        for (var sequence = 0; sequence < 1500; sequence++)
        {
            lines.Add(new Acknowledgement("p", "orders", 0, null, At(11 + (sequence * 0.001))));
        }

        told.AddRange(lines.Tick(At(15)));
        Add(new BrokerRegistration(2, At(17.9), false, null) { At = At(18) });
        Add(new ControllerSeen(At(17.9), null, 1) { At = At(18) });
        Add(new ControllerSeen(At(18.1), 1, 2) { At = At(18.2) });
        Add(new PartitionState("orders", 0, At(18.2), 1, 1, [1], 2) { At = At(18.3) });
        Add(new FaultRequested(1, Fault.Start, ["zookeeper-b-1", "kafka-b-1"], "as outage", "Docker API") { At = At(32) });
        Add(new NodeProcess("kafka-b-1", ProcessChange.Started, "running") { At = At(32.2) });
        Add(new FaultApplied(1, Fault.Start, "kafka-b-1", At(32), At(34), At(32.2), "registered, after 2 starts") { At = At(34) });
        Add(new RunEnded(RunEnd.Aborted, "kafka-b-1 does not serve.\n  where: here") { At = At(40) });
        Add(new LeftoverAudit(["network kafkachaos-x"], false) { At = At(41) });
        return told;

        void Add(HistoryEvent one) => told.AddRange(lines.Add(one));
    }
}
