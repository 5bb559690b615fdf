using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>Kafka's known hang is told from others, and ZooKeeper may stay down only after the migration.</summary>
internal sealed class MigrationVerdictTests
{
    private const double Takeover = 47;

    [Test]
    public void Hang_LeaderHasLackedAReplicaSinceTheTakeover_IsTheKnownOne()
    {
        var trial = Hung().Trial;

        Assert.That(StuckLeader.WithKnownHang(trial), Is.EqualTo("kafka-a-1"));
        Assert.That(StuckLeader.Of(trial, trial.Timeline)!.Code, Is.EqualTo(ReasonCodes.KnownDefect));
    }

    [TestCase("controller-a-1", false, true)]
    [TestCase("controller-a-1", true, false)]
    [TestCase("controller-b-1", false, false)]
    public void DualWrite_RefusedByZooKeeper_IsTheCauseWhileThatControllerLeads(string leader, bool isRestarted, bool isCause)
    {
        const string Logged = "2026-01-02T03:04:05.678Z java.lang.RuntimeException: "
            + "Conditional update on KRaft Migration ZNode failed. Sent zkVersion = 3.";
        var (_, sign, text) = KafkaChaos.Observing.LogSigns.Read(NodeKind.Kafka, Logged)!.Value;
        var story = Hung();
        story.Add(new LogLine(leader, LogSign.ControllerElected, "Becoming the active controller") { At = S(Takeover) });
        story.Add(new LogLine("controller-a-1", sign, text) { At = S(Takeover + 1) });
        story.Add(new NodeProcess("controller-a-1", ProcessChange.Started, "running") { At = S(isRestarted ? Takeover + 2 : 0) });

        var trial = story.Trial;
        var reason = StuckLeader.Of(trial, trial.Timeline)!;

        Assert.That(reason.Remedy, Is.EqualTo(isCause ? "Restart controller-a-1." : "Restart kafka-a-1."));
    }

    [Test]
    public void Hang_OutlivesARestart_IsAnother()
    {
        var story = Hung();
        story.Add(new NodeProcess("kafka-a-1", ProcessChange.Started, "running") { At = S(Takeover + 1) });

        AssertOtherHang(story);
    }

    [Test]
    public void Hang_BeganAfterTheTakeover_IsAnother()
    {
        var story = Hung();
        var last = story.Of<PartitionState>().Last(state => state.Partition == 0);
        story.Add(last with { InSync = [1, 2, 3], At = S(Takeover - 0.1) });
        story.Add(last with { At = S(Takeover + 1) });

        AssertOtherHang(story);
    }

    [Test]
    public void Hang_LeaderStillTakesOtherReplicasBack_IsAnother()
    {
        var story = Hung();
        var last = story.Of<PartitionState>().Last(state => state.Partition == 0);
        story.Add(last with { InSync = [1], At = S(Takeover - 0.1) });
        story.Add(last with { At = S(Takeover + 1) });

        AssertOtherHang(story);
    }

    [Test]
    public void Hang_KeepsAStepWaiting_IsTheCauseOfEveryObjection()
    {
        // A story has no polls of KRaft, to which some checks object without any hang.
        var healthy = new Story();
        healthy.Add(new MetadataMoved(MetadataMode.KRaft) { At = S(Takeover) });
        var unrelated = healthy.Judge().Findings.Where(finding => finding.Verdict != Verdict.Passed);

        var judgement = WithStepLeftOut(Hung(), new Condition.FullInSync()).Judge();

        var objections = judgement.Findings.Where(finding => finding.Verdict != Verdict.Passed)
            .ToLookup(finding => finding.ReasonCode == ReasonCodes.KnownDefect, finding => finding.Property);
        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(objections[false], Is.EqualTo(unrelated.Select(finding => finding.Property)));
        Assert.That(objections[true], Is.SupersetOf(["recovery", "completed", "bite", "lost", "unseen"]));
    }

    [Test]
    public void Hang_StepWaitedForSomethingElse_IsNotItsCause() =>
        Assert.That(WithStepLeftOut(Hung(), new Condition.QuorumWhole()).Find("completed").ReasonCode, Is.Null);

    [Test]
    public void Hang_StepsEndedBeforeTheWaitDid_IsNotTheirCause() => Assert.That(
        WithStepLeftOut(Hung(), new Condition.FullInSync(), within: 60).Find("completed").ReasonCode, Is.Null);

    [Test]
    public void Hang_FinalReadIsMissingToo_IsNotItsCause([Values(0, 1)] int partition)
    {
        var story = Hung();
        story.Remove<ReadEnded>(read => read.Partition == partition);

        Assert.That(story.Find("unseen").ReasonCode, Is.Null);
    }

    [Test]
    public void Hang_NoOtherBrokerLeads_IsOnlySuspectedAndOnlyIfTheFollowerIsRegistered([Values] bool isRegistered)
    {
        var story = WithStepLeftOut(Hung(), new Condition.FullInSync());
        story.Change<PartitionState>(state => state.At > S(40), state => state with { Leader = 1, InSync = [1, 3] });
        story.Change<BrokerRegistration>(seen => seen.At > S(40), seen => seen with { Registered = isRegistered });

        var recovery = story.Find("recovery");

        Assert.That(recovery.Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(story.Judge().Findings.Select(finding => finding.ReasonCode), Has.All.Null);
        Assert.That(StuckLeader.WithKnownHang(story.Trial), Is.Null);
        Assert.That(
            recovery.Cause ?? "",
            isRegistered ? Does.Contain("no other leader shows that kafka-b-1 can fetch") : Does.Not.Contain("hang"));
    }

    [Test]
    public async Task RealHang_BeforeTheRestart_IsTheKnownOne()
    {
        var run = await RealHangAsync();
        var diagnosed = run.History.Of<BrokerHung>().Single().At;
        History before = new([.. run.History.Others.Select(line => line.One).Where(seen => seen.At < diagnosed)]);

        Assert.That(StuckLeader.WithKnownHang(Trials.Prepare(run.Scenario, before).Trial), Is.EqualTo("kafka-b-1"));
    }

    [Test]
    public async Task RealHang_CuredByARestart_PassesAndSaysSoFirst()
    {
        var judgement = (await RealHangAsync()).Judge();

        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Passed), judgement.ToString());
        Assert.That(RunSummary.Of(judgement).Sentence, Does.StartWith("kafka-b-1 hung, a known defect of Kafka, and had to be restarted."));
        Assert.That(new Story().Judge().Workaround, Is.Null);
    }

    [Test]
    public void Hang_CuredButARecordIsLost_FailsAndSaysBoth()
    {
        var story = new Story();
        story.Add(new BrokerHung(0, "kafka-b-1") { At = S(19) });
        story.Remove<ReadRecord>(read => read is { Partition: 0, Sequence: 3 });

        var judgement = story.Judge();

        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(string.Join(' ', new KafkaChaos.Reports.ResultDocument(judgement).Brief("").Quote()), Does.Match("(?s)lost.*kafka-b-1 hung"));
    }

    [TestCase("zookeeper-a-1", true, Verdict.Passed)]
    [TestCase("zookeeper-a-1", false, Verdict.Failed)]
    [TestCase("kafka-a-1", true, Verdict.Failed)]
    public void Recovery_NodeStaysDown_PassesOnlyForZooKeeperAfterTheMigration(string node, bool hasEnded, Verdict verdict)
    {
        var story = new Story();
        story.Add(new NodeProcess(node, ProcessChange.Exited, "exit code 3") { At = S(48) });
        if (hasEnded)
        {
            story.Add(new MigrationEnded { At = S(47) });
        }

        Assert.That(story.Find("recovery").Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void Losses_StepStopsANodeTwice_EachHasItsOwnEffect()
    {
        History history = new([.. StopAt(10), .. StopAt(30)]);

        var losses = new RunAnalysis(new Story().Scenario, history).Timeline.Strikes;

        Assert.That(losses.Select(loss => (loss.First, loss.Last)), Is.EqualTo(new[] { (S(11), S(11)), (S(31), S(31)) }));

        static HistoryEvent[] StopAt(int second) =>
        [
            new FaultRequested(0, Fault.Stop, ["kafka-a-1"], "", "") { At = S(second) },
            new FaultApplied(0, Fault.Stop, "kafka-a-1", S(second), S(second + 1), S(second + 1), "") { At = S(second + 1) },
            new FaultRequested(0, Fault.Start, ["kafka-a-1"], "", "") { At = S(second + 2) },
        ];
    }

    private static Task<RecordedRun> RealHangAsync() => RecordedRun.ReadAsync(
        Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Checking", "hung-broker", "history.jsonl.gz"),
        CancellationToken.None);

    // kafka-a-1 leads orders/0, and never takes kafka-b-1 back.
    private static Story Hung()
    {
        var story = new Story();
        story.Change<PartitionState>(state => state.Partition == 0 && state.At > S(40), state => state with { InSync = [1, 3] });
        story.Add(new MetadataMoved(MetadataMode.KRaft) { At = S(Takeover) });
        return story;
    }

    private static Story WithStepLeftOut(Story story, Condition awaited, double within = 1)
    {
        var step = story.Scenario.Steps[0] with { Name = null, When = new(awaited, S(within)) };
        story.Scenario = story.Scenario with { Steps = [.. story.Scenario.Steps, step] };
        story.Change<PhaseBegan>(began => began.Phase == Phase.Recovering, began => began with { At = S(Takeover + 2) });
        story.Change<RunEnded>(_ => true, ended => ended with { Reason = "waited in vain, before step 3" });
        return story;
    }

    private static void AssertOtherHang(Story story)
    {
        var trial = story.Trial;
        var reason = StuckLeader.Of(trial, trial.Timeline)!;

        Assert.That(StuckLeader.WithKnownHang(trial), Is.Null);
        Assert.That((reason.Remedy, reason.Code), Is.EqualTo(("Restart kafka-a-1.", (string?)null)));
    }
}
