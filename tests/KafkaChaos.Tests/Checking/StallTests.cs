using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Reports;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>A stall is measured from the clients, explained from the state, and has the same length everywhere.</summary>
internal sealed class StallTests
{
    private static readonly Dictionary<string, Func<Story, string, Story>> Faults = new()
    {
        ["kill"] = (story, node) => story.Do(19, Fault.Kill, node),
        ["pause"] = (story, node) => story.Do(19, Fault.Pause, node),
        ["power loss"] = (story, node) => story.Do(19, Fault.PowerOff, node),
        ["disk stall"] = (story, node) => story.Do(19, Fault.StallDisk, node),
        ["disk slowdown"] = (story, node) => story.Do(19, Fault.SlowDisk, node),
        ["full disk"] = (story, node) => story.Do(19, Fault.FillDisk, node),
        ["network partition"] = (story, node) => story.Isolate(19, Peers.Nodes, node),
        ["network slowdown"] = (story, node) => story.Slow(node, delay: 3),
    };

    private static IEnumerable<string> Nouns => Faults.Keys;

    [Test]
    public void Quorum_AnyTwoFaultsOnTwoOfThreeVoters_NamesBoth(
        [ValueSource(nameof(Nouns))] string first, [ValueSource(nameof(Nouns))] string second)
    {
        var story = Faults[second](Faults[first](Quiet(), "zookeeper-a-1"), "zookeeper-c-1");

        var cause = new QuorumPath(story.Trial, S(25)).OfWrite()?.Lasting?.Cause;

        Assert.That(cause, Does.Contain("zookeeper-a-1").And.Contain("zookeeper-c-1"));
        Assert.That(cause, Does.Contain($"{first} at 19 s").And.Contain($"{second} at 19 s"));
    }

    [Test]
    public void Write_AnyFaultOnTheLeaderBesideOneOffItsPath_NamesOnlyTheFirst(
        [ValueSource(nameof(Nouns))] string onLeader, [ValueSource(nameof(Nouns))] string onVoter)
    {
        var trial = Faults[onVoter](Faults[onLeader](Quiet(), A), "zookeeper-c-1").Trial;

        var stall = trial.Incidents.Stalls.Single(explained => explained.Stall.Partition?.Partition == 0);

        Assert.That(stall.Why, Does.Contain(A).And.Contain($"{onLeader} at 19 s").And.Not.Contain("zookeeper"));
        Assert.That(stall.Unexplained, Is.EqualTo(TimeSpan.Zero));
    }

    [Test]
    public void Write_LeaderLacksOnlyZooKeeper_BlamesTheFollowerThatStalls()
    {
        var trial = Quiet().Isolate(19, Peers.ZooKeeper, A).Do(19, Fault.StallDisk, B).Trial;

        var blocker = PartitionPath.At(trial, trial.Timeline.Partitions[0], S(25))!.OfRequest(Acks.All)!;

        Assert.That(
            blocker.Text,
            Does.StartWith("orders/0 waited for all in-sync replicas, but kafka-b-1 waited for its disk"));
    }

    [TestCase(25, true)]
    [TestCase(35, false)]
    public void Read_FromASlowBroker_IsExplainedOnlyWhileProducersWaitToo(int second, bool isExplained)
    {
        var (trial, consumer) =
            (Quiet().Do(19, Fault.SlowDisk, A).Trial, new ConsumerLoad("reader", [], null, 1, Committed: false));
        var timeouts = ClientTimeouts.Of(consumer, trial.Scenario.Load!, Story.Topic);
        var stall = new Stall(StallKind.Read, "reader", trial.Timeline.Partitions[0], new(S(20), S(40)), timeouts);

        var blocker = new RequestPath(trial, stall with { Consumer = consumer }).At(S(second))!;

        Assert.That(blocker.Kind, Is.EqualTo(isExplained ? BlockerKind.Broken : BlockerKind.Unexplained));
    }

    [Test]
    public void Stall_WithoutABrokenNodeOrLink_IsUnexplained()
    {
        var impact = Judge.Of(Quiet().Trial).Impact!;

        Assert.That(impact.UnexplainedTime, Is.EqualTo(impact.StalledTime).And.GreaterThan(S(21)));
        Assert.That(impact.Stalls[0].Why, Does.StartWith("Unexplained: all 7 s."));
    }

    [TestCase(30, false)]
    [TestCase(39.5, true)]
    public void Stall_WithinAGenerousLimit_IsDamageIfLongerThanAnOrdinaryFailover(double until, bool isDamage)
    {
        var story = new Story();
        var impatient =
            story.Scenario.Load!.Producers[0] with { Settings = new Dictionary<string, string> { ["socket.timeout.ms"] = "1000" } };
        story.Scenario =
            story.Scenario with { Load = new Load(impatient), Expect = new Expectations(UnavailableAtMost: S(60)) };
        story.Change<SendOperation>(send => send.At > S(20) && send.At < S(until), send => send with { At = S(until) });

        var judgement = story.Judge();

        Assert.That(BatchOutcomes.Of(judgement), Is.EqualTo(isDamage ? BatchOutcome.Damaged : BatchOutcome.Passed));
        Assert.That(
            ResultAudit.Of(judgement, "run")!.Gap,
            isDamage ? Does.StartWith("12.6 s of a stall of 19.5 s are unexplained") : Is.Null);
    }

    [Test]
    public void Stall_OfARunThatDiedBeforeAnyOutcome_CountsToItsEnd()
    {
        var story = new Story();
        story.Keep([.. story.Events.Where(happened => happened.At < S(26))]);

        Assert.That(
            Judge.Of(story.Trial).Impact!.ToString(),
            Is.EqualTo("Records lost: unknown. 60 of 60 were not read back. Longest stall: writing at least 5.9 s, reading not measured."));
    }

    [Test]
    public void Impact_OfZooKeeperAlone_NamesTheStallOfTheQuorum()
    {
        var stall = new StallResult(StallKind.Quorum, "quorum probe", null, S(6), S(3.6), "");

        Assert.That(
            new RunImpact { LostRecords = 0, Stalls = [stall], IsQuorumOnly = true }.ToString(),
            Is.EqualTo("Longest stall of the quorum: 3.6 s."));
    }

    [Test]
    public void Rehearsal_WithOneRecordASecondInEachOf60Partitions_ShowsThePause()
    {
        var story = new Story(partitions: 60, interval: 1);
        var run = new RecordedRun(story.Scenario, story.History, new Dictionary<string, string>());

        var pause = new RehearsedRuns(new Dictionary<string, RecordedRun> { ["stage"] = run }).TimesOf("stage", 0, 1)!.Pause;

        Assert.That(pause!.Value.TotalSeconds, Is.EqualTo(7).Within(0.01));
        Assert.That(SpreadRun.Of(run)!.Pause, Is.EqualTo(pause));
    }

    [Test, Slow]
    public void ThreeNumbers_InEveryReport_AreTheSame()
    {
        const string Numbers = "Records lost: 0 of 222. Longest stall: writing 7 s, reading not measured.";
        var story = new Story();
        var run = new RecordedRun(story.Scenario, story.History, new Dictionary<string, string>());
        var judgement = run.Judge();
        var entry = new BatchEntry("zone", [new(1, BatchOutcome.Passed, RunSummary.Of(judgement), S(50), judgement)]);
        var batch = new BatchResult("nightly", DateTimeOffset.UnixEpoch, S(50), [entry], IsCancelled: false);
        using var terminal = new StringWriter();
        Shown.Result(StandardOutput.Plain(terminal), judgement, "report.html");

        string[] reports =
        [
            judgement.ToString().Split('\n')[1],
            RunPage.Of(run, judgement),
            GitHubReport.Summary(judgement),
            GitHubReport.Summary(batch),
            Shown.Page(batch),
        ];
        Assert.That(reports, Has.All.Contains(Numbers));
        Assert.That($"{terminal}", Does.Contain("Producers stalled up to 7 s.").And.Contain("\nRecords lost: 0 of 222.\n"));
        Assert.That(JUnitReport.Of(batch), Does.Contain("""name="longest-write-stall-seconds" value="7.004" """));
        Assert.That(judgement.Producer.LongestPause, Is.EqualTo(judgement.Impact!.LongestWriteStall));
    }

    [TestCase(20, true)]
    [TestCase(74, false)]
    public void OldAddress_OfAReplacedNode_IsAHintWhileCacheAndTimeoutLast(int second, bool isHint)
    {
        var story = Quiet().Do(12, Fault.Stop, B).Do(14, Fault.Start, B);
        story.Add(new NameResolved(0, B, "10.0.0.2", new Dictionary<string, string>()) { At = S(13), Before = "10.0.0.1" });

        var troubles = new LinkHealth(story.Trial, S(10)).Between(A, B, S(second));

        Assert.That(troubles.Select(trouble => trouble.Kind), isHint ? Has.One.EqualTo(TroubleKind.Possible) : Is.Empty);
    }

    [TestCase("leaders")]
    [TestCase("leaders-at-end")]
    [TestCase("recovery")]
    public void InternalPartition_ThatStaysWithoutALeader_IsNamed(string check)
    {
        var story = new Story();
        story.Add(new ReplicaAssignment(TopicClass.OffsetsName, 0, [2, 1]) { At = S(9.6) });
        story.Add(new PartitionState(TopicClass.OffsetsName, 0, S(9.5), 2, 0, [2, 1], 1) { At = S(9.6) });
        story.Add(new PartitionState(TopicClass.OffsetsName, 0, S(26.8), -1, 1, [1], 2) { At = S(26.9) });

        var finding = story.Find(check);

        Assert.That(finding.Statement, Does.Contain("__consumer_offsets/0"));
        Assert.That(finding.Verdict, Is.EqualTo(Verdict.Failed));
    }

    // Java's hash code of the second name is negative, and that of the third is the lowest int.
    [TestCase("g3", 3, 1)]
    [TestCase("billing", 50, 9)]
    [TestCase("polygenelubricants", 50, 0)]
    public void Coordinator_OfAGroup_IsWhereKafkaPutsIt(string group, int partitions, int expected) =>
        Assert.That(InternalTopics.PartitionOf(group, partitions), Is.EqualTo(expected));
}
