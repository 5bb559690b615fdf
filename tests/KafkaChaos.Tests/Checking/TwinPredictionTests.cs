using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.ClaimStory;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>A twin's outage is excused as far as the plan predicts it, and its loss never. It needs two of three replicas.</summary>
internal sealed class TwinPredictionTests
{
    // The timeouts allow 26 s for an election, the brokers' way to the new leader, and a session.
    [TestCase(40, Verdict.Passed, A, C)]
    [TestCase(44, Verdict.Failed, A, C)]
    [TestCase(18, Verdict.Failed, A)]
    public void Pause_BrokersAreDownUntil16_IsExcusedWithoutTheMinimumAndForOneFailoverMore(
        double resumed, Verdict verdict, params string[] killed)
    {
        var story = Healthy().Do(12, Fault.Kill, killed).Do(16, Fault.Start, killed).HoldRecords(12, resumed);

        Assert.That(OfTwin("availability", story), Is.EqualTo(verdict));
    }

    [Test]
    public void Pause_ShorterThanAFailoverWhileThePlanSaysWritable_IsNotExcused() =>
        Assert.That(OfTwin("availability", Healthy().Freeze(12, 16, A).HoldRecords(12, 16.1)), Is.EqualTo(Verdict.Failed));

    [TestCase(Fault.StallDisk, Verdict.Passed)]
    [TestCase(Fault.SlowDisk, Verdict.Failed)]
    public void Pause_TwoBrokersWaitForTheirDisks_IsExcusedOnlyIfTheyCannotWrite(Fault fault, Verdict verdict)
    {
        var story = Healthy().Do(12, fault, A, C).Do(24, Fault.ReleaseDisk, A, C).HoldRecords(12, 24.1);

        Assert.That(OfTwin("availability", story), Is.EqualTo(verdict));
    }

    [Test]
    public void Loss_ThatThePlanPredicts_Fails() =>
        Assert.That(OfTwin("lost", AllWiped().Lose(10)), Is.EqualTo(Verdict.Failed));

    // The wipe is done at 30 s, but takes nothing that was written after the start at 22 s.
    [TestCase(10, ExpectedResult = true)]
    [TestCase(30, ExpectedResult = false)]
    public bool Loss_EveryBrokerIsWiped_IsPredictedOnlyForRecordsFromBeforeTheirStart(long sequence) =>
        IsLossPredicted(AllWiped().Lose(sequence));

    // A broker answers a record that is sent again as a duplicate, without an offset, although it has lost the first.
    [TestCase(false, ExpectedResult = true)]
    [TestCase(true, ExpectedResult = false)]
    public bool Loss_LaterRecordIsGoneBesideAPredictedOne_IsPredictedOnlyWithoutAnOffset(bool hasOffset)
    {
        var story = AllWiped().Lose(10).Lose(30);
        story.Change<SendOperation>(
            send => !hasOffset && send is { Partition: 0, Sequence: 30 }, send => send with { Offset = null });

        return IsLossPredicted(story);
    }

    // Broker 2 still had the record, so the election of broker 3 took it, and not the wipe.
    [Test]
    public void Loss_LeaderIsWipedAndAReplicaOutOfSyncTakesOver_IsNotPredicted()
    {
        var story = Healthy().Lead(11, 1, [1, 2]).Cycle(Fault.Wipe, 20, 22, 30, A).Lead(21, 3, [3]).Lead(31, 3, [1, 2, 3]);

        Assert.That(IsLossPredicted(story.Lose(10)), Is.False);
    }

    private static bool IsLossPredicted(Story story) =>
        new FaultPredictions(story.Trial).PredictsLoss(story.Scenario.Topology.Topics[0].Name, isCertain: false);

    private static Story AllWiped() => Healthy().Cycle(Fault.Wipe, 20, 22, 30, A, B, C).HoldRecords(20, 24);

    private static Verdict OfTwin(string check, Story story)
    {
        var topology = story.Scenario.Topology;
        story.Scenario = story.Scenario with
        {
            Topology = topology with { Topics = [topology.Topics[0] with { TwinOf = ["payments"] }] },
            Expect = new(UnavailableAtMost: S(2)),
        };
        return Checks.Run(check, story.Trial).Single().Verdict;
    }
}
