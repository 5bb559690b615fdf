using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Reports;
using KafkaChaos.Tests.Checking;
using KafkaChaos.Tests.Outages;
using KafkaChaos.Tests.Promises;
using NUnit.Framework;
using NUnit.Framework.Constraints;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Results;

internal sealed class MeasurementsTests
{
    private static readonly Func<Judgement, object>[] AllResults =
    [
        run => run.Quorum, run => run.Controller, run => run.Partitions, run => run.Producer, run => run.Producers,
        run => run.Groups, run => run.Records, run => run.Health.FalseHealth,
        run => run.Step(1).Quorum, run => run.Step("outage").Records,
    ];

    [Test]
    public void Results_OfAZoneLoss_AreWhatTheHistoryTells()
    {
        var run = new Story().Judge();

        Assert.That(run.Quorum.Survived);
        Assert.That(run.Quorum.LeaderBefore, Is.EqualTo("zookeeper-b-1"));
        Assert.That(Moves(run.Quorum.Elections), Is.EqualTo([$"quorum: zookeeper-b-1 to {run.Quorum.LeaderAfter}"]));
        Assert.That(Moves(run.Controller.Changes), Is.EqualTo([$"controller: kafka-b-1 to {run.Controller.After}"]));
        Assert.That(Moves(run.Partitions.LeaderChanges), Is.EqualTo(["orders/1: kafka-b-1 to kafka-c-1"]));
        Assert.That(run.Partitions.LeftWithoutLeader, Is.Empty);
        Assert.That((run.Producer.LongestPause, run.Producer.StoppedUntilUndo), Is.EqualTo((S(7.004), false)));
        Assert.That(run.Step("outage").Producer.LongestPause, Is.EqualTo(S(7.004)));
        Assert.That((run.Records.Acknowledged, run.Records.Lost, run.Records.Duplicated), Is.EqualTo((222L, 0L, 0L)));
    }

    [TestCase("stock-timeouts")]
    [TestCase("five-voters-listed-three-run")]
    public async Task LongestPause_OfARealRun_IsWhatItsCheckJudged(string name)
    {
        var run = await StoredOutages.JudgeAsync(name);

        var judged = run.Findings.Single(finding => finding.Property == "availability").Measured!.Seen;
        Assert.That(run.Producer.LongestPause.TotalSeconds, Is.EqualTo(judged).Within(0.001));
    }

    [Test]
    public async Task Steps_OneAfterAnother_EachHaveTheirOwnResults()
    {
        var run = await StoredOutages.JudgeAsync("offsets-with-one-replica");

        var steps = ((int[])[1, 3, 5]).Select(run.Step).ToList();
        var formerLeaders = steps.Select(step => step.Partitions.LeaderChanges[0].From);
        Assert.That(formerLeaders, Is.EqualTo(["kafka-a-1", "kafka-b-1", "kafka-c-1"]));
        Assert.That(steps.Max(step => step.Producer.LongestPause), Is.EqualTo(run.Producer.LongestPause));
        Assert.That(steps.Select(step => step.Producer.LongestPause), Is.Unique);
        Assert.That(steps.Sum(step => step.Records.Acknowledged), Is.InRange(run.Records.Acknowledged / 2, run.Records.Acknowledged));
        Assert.That(run.Step("outage.2").Producer.LongestPause, Is.EqualTo(steps[1].Producer.LongestPause));
    }

    [Test]
    public async Task Results_OfARunOfTheFirstFormat_CanBeRead()
    {
        var run = (await RecordedRun.ReadAsync(FirstVersion.Run, CancellationToken.None)).Judge();

        Assert.That(run.Quorum.Survived);
        Assert.That(run.Partitions.LeaderChanges[0].From, Is.EqualTo("kafka-b-1"));
        Assert.That(run.Records.Lost, Is.Zero);
    }

    [Test]
    public void Results_OfAnInconclusiveRun_AllThrowWithItsReason()
    {
        var story = new Story();
        story.Remove<RunEnded>();
        var run = story.Judge();

        foreach (var read in AllResults)
        {
            Assert.That(() => read(run), IsRefused("The run was cut off"));
        }
    }

    [Test]
    public void Results_OfAFailedRunWhoseFaultHadNoEffect_Throw()
    {
        var story = new Story();
        story.Remove<ReadRecord>(read => read is { Partition: 0, Sequence: 5 });
        story.Remove<FaultApplied>(applied => applied is { Step: 0, Node: "kafka-b-1" });
        var run = story.Judge();

        Assert.That(run.Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(() => run.Quorum.Survived, IsRefused("no effect was seen"));
    }

    [Test]
    public async Task Results_ThatTheRunDidNotMeasure_Throw()
    {
        var rateLimit = await StoredOutages.JudgeAsync("limit-each-broker");
        var wipe = await StoredOutages.JudgeAsync("zookeeper-comes-back-empty");

        Assert.That(() => rateLimit.Quorum.Survived, IsRefused("No fault took a node away."));
        Assert.That(() => rateLimit.Controller.After, IsRefused("No fault took a node away."));
        Assert.That(() => rateLimit.Groups, IsRefused("The scenario has no consumers."));
        Assert.That(() => wipe.Partitions.LeftWithoutLeader, IsRefused("the partitions"));
    }

    [Test]
    public void Results_OfAScenarioWithoutLoad_HaveNoRecordsAndNoPauses()
    {
        var story = new Story();
        story.Scenario = story.Scenario with { Load = null };
        var run = Judge.Of(story.Trial, [Checks.Of("completed")]);

        Assert.That(() => run.Records.Lost, IsRefused("The scenario has no load."));
        Assert.That(() => run.Producer.LongestPause, IsRefused("The scenario has no load."));
    }

    [Test]
    public void LongestPause_OfAProducerThatGaveUp_Throws()
    {
        var story = new Story();
        story.Add(new ProducerFailed(Story.Producer, ProducerFailure.Fatal, "fenced") { At = S(47) });

        Assert.That(() => story.Judge().Producer.LongestPause, IsRefused("fenced"));
    }

    [Test]
    public async Task Results_OfAVerdictFile_PointToTheRun()
    {
        var run = await VerdictFile.ReadAsync(Path.Combine(FirstVersion.Run, "verdict.json"), CancellationToken.None);

        Assert.That(() => run.Quorum, IsRefused("RunAsync"));
    }

    [Test]
    public void Step_ThatIsNoFault_IsRefusedWithThoseThatAre()
    {
        var run = new Story().Judge();

        Assert.That(() => run.Step(2), Throws.InstanceOf<ArgumentException>().With.Message.Contains("were step 1 (kill"));
        Assert.That(() => run.Step("outtage"), Throws.ArgumentException.With.Message.Contains("The names are: outage."));
    }

    private static ContainsConstraint IsRefused(string reason) =>
        Throws.InstanceOf<InvalidOperationException>().With.Message.Contains(reason);

    private static IEnumerable<string> Moves(IEnumerable<LeadershipChange> changes) =>
        changes.Select(change => $"{change.Of}: {change.From} to {change.To}");
}
