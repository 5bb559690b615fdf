using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.ClaimStory;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>A failure is no surprise only if it follows from nothing but a loss that the plan predicts.</summary>
internal sealed class PredictedLossTests
{
    private const string OtherTopic = "audit";
    private const string OutOfSequence = "OutOfOrderSequenceNumber: refused";

    [TestCase(true, OutOfSequence)]
    [TestCase(true, "fenced", "producer")]
    [TestCase(false, OutOfSequence, "producer")]
    public void Producer_GivesUpAfterAWipe_IsASurpriseUnlessALossExplainsIt(
        bool losesRecord, string why, params string[] surprises)
    {
        var story = losesRecord ? AllWiped().Lose(10) : AllWiped();
        story.Add(new ProducerFailed(Story.Producer, ProducerFailure.Fatal, why) { At = S(47) });

        Assert.That(Surprises(story, "lost", "producer"), Is.EqualTo(surprises));
    }

    [Test]
    public void Check_PassesForOneFaultAndFailsForAnother_IsASurpriseBesideAPredictedLoss()
    {
        var story = Healthy().KillVoters(12, 16, VoterA).KillVoters(32, 44, VoterC).HoldProbe(32, 45);
        story.Cycle(Fault.Wipe, 20, 22, 30, A, B, C).HoldRecords(20, 24).Lose(10);

        Assert.That(Surprises(story, "lost", "quorum"), Is.EqualTo(["quorum"]));
    }

    // Record 10 was written before the wipe, and record 30 after the brokers had started again.
    [TestCase(10, true)]
    [TestCase(30, false)]
    public void Loss_InTwoTopics_IsPredictedForEachByItself(long sequence, bool isPredicted)
    {
        var story = WithSecondTopic(AllWiped().Lose(10).Lose(sequence, partition: 2));

        Assert.That((IsPredicted(story), IsPredicted(story, OtherTopic)), Is.EqualTo((true, isPredicted)));
        Assert.That(Surprises(story, "lost"), Has.Count.EqualTo(isPredicted ? 0 : 1));
    }

    [Test]
    public void Loss_OfARecordWithoutAnOffset_IsPredictedIfTheWipeTookIt()
    {
        var story = AllWiped().Lose(10);
        story.Change<SendOperation>(send => send is { Partition: 0, Sequence: 10 }, send => send with { Offset = null });

        Assert.That(Surprises(story, "lost"), Is.Empty);
    }

    [Test]
    public void Loss_OneRecordIsPredictedAndOneIsNot_IsASurprise() =>
        Assert.That(Surprises(AllWiped().Lose(10).Lose(50), "lost"), Is.EqualTo(["lost"]));

    [Test]
    public void Loss_IsPredicted_IsPointedOutOnlyIfTheScenarioAsksWhetherItSurvives([Values] bool isAsked)
    {
        var trial = AllWiped().Lose(10).Expecting(new() { RecoversByItself = isAsked }).Trial;
        var finding = Checks.Run("lost", trial).Single();

        var marked = PredictedHarm.Mark(trial, [finding]).Single();

        Assert.That((marked.Verdict, marked != finding), Is.EqualTo((Verdict.Failed, isAsked)));
    }

    // With all three brokers, the loss has to come. With one, it comes only if no other was in sync.
    [TestCase(0, A, B, C)]
    [TestCase(1, A)]
    public void PowerLoss_MayTakeARecord_IsPredictedButASurpriseUnlessItMust(int surprises, params string[] off)
    {
        var story = LeaderAlone().Do(20, Fault.PowerOff, off).Do(24, Fault.PowerOn, off).Lead(31, 1, [1, 2, 3]);

        Assert.That(IsPredicted(story));
        Assert.That(Surprises(story, "lost"), Has.Count.EqualTo(surprises));
    }

    [Test]
    public void PowerLoss_OfAllBrokersComesLater_DoesNotMakeAnEarlierLossCertain()
    {
        var story = LeaderAlone().Do(20, Fault.PowerOff, A).Do(24, Fault.PowerOn, A).Lead(31, 1, [1, 2, 3]);
        story.Do(35, Fault.PowerOff, A, B, C).Do(38, Fault.PowerOn, A, B, C).HoldRecords(35, 40);

        Assert.That(Surprises(story, "lost"), Is.EqualTo(["lost"]));
    }

    [Test]
    public void Wipe_TakesTheOnlyCopy_IsNoSurprise()
    {
        var story = LeaderAlone().Cycle(Fault.Wipe, 20, 22, 25, A).Lead(31, 1, [1, 2, 3]);

        Assert.That(IsPredicted(story));
        Assert.That(Surprises(story, "lost"), Is.Empty);
    }

    // Neither fault takes data, and unclean elections are off, so broker 2 should never have led.
    [TestCase(Fault.Kill, Fault.Start)]
    [TestCase(Fault.Slow, Fault.Heal)]
    public void Loss_ReplicaOutOfSyncTakesOver_IsNotPredicted(Fault fault, Fault undo)
    {
        var story = LeaderAlone().Do(20, fault, A).Lead(26, 2, [2]).Do(30, undo, A).Lead(35, 2, [1, 2, 3]);

        Assert.That(IsPredicted(story), Is.False);
    }

    // Brokers that were back long before don't count toward a later outage.
    [TestCase(12, true)]
    [TestCase(30, false)]
    public void Outage_TwoBrokersWereDownOnce_IsPredictedOnlyThen(double from, bool isPredicted)
    {
        var trial = Healthy().Do(12, Fault.Kill, A, C).Do(16, Fault.Start, A, C).Trial;
        var pause = new Objection(HarmKind.Outage, new(S(from), S(from + 5))) { Topic = Story.Topic };

        Assert.That(new PredictedHarm(trial).IsOutage(pause), Is.EqualTo(isPredicted));
    }

    [Test]
    public void Outage_InATestOfARelease_HasNoCauseToReport([Values] bool testsRelease)
    {
        var story = Healthy().KillBroker(12, 36, 1).HoldRecords(12, 38);
        story.Scenario = story.Scenario with { TestsRelease = testsRelease };

        Assert.That(Judge.Of(story.Trial, [Checks.Of("completed")]).OutageCause is null, Is.EqualTo(testsRelease));
    }

    private static Story AllWiped() => Healthy().Cycle(Fault.Wipe, 20, 22, 30, A, B, C).HoldRecords(20, 24);

    /// <summary>One replica is enough, and the last record before 20 s is lost, which only broker 1 had.</summary>
    private static Story LeaderAlone()
    {
        var story = Healthy().Lead(11, 1, [1]).HoldRecords(20, 26).Lose(19);
        var topology = story.Scenario.Topology with { Topics = [new(Story.Topic, 3, 3, 1)] };
        story.Scenario = story.Scenario with { Topology = topology };
        return story;
    }

    private static bool IsPredicted(Story story, string topic = Story.Topic) =>
        new FaultPredictions(story.Trial).PredictsLoss(topic, isCertain: false);

    /// <summary>The last partition becomes a topic of its own.</summary>
    private static Story WithSecondTopic(Story story)
    {
        TopicLayout[] topics = [new(Story.Topic, 2, 3, 2), new(OtherTopic, 1, 3, 2)];
        story.Scenario = story.Scenario with { Topology = story.Scenario.Topology with { Topics = topics } };
        story.Keep(story.Events.Select(recorded => recorded switch
        {
            SendOperation { Partition: 2 } send => send with { Topic = OtherTopic, Partition = 0 },
            ReadRecord { Partition: 2 } read => read with { Topic = OtherTopic, Partition = 0 },
            ReadEnded { Partition: 2 } ended => ended with { Topic = OtherTopic, Partition = 0 },
            PartitionState { Partition: 2 } state => state with { Topic = OtherTopic, Partition = 0 },
            ReplicaAssignment { Partition: 2 } replicas => replicas with { Topic = OtherTopic, Partition = 0 },
            _ => recorded,
        }));
        return story;
    }

    private static List<string> Surprises(Story story, params string[] checks)
    {
        var trial = story.Trial;
        var findings = checks.SelectMany(check => Checks.Run(check, trial)).ToList();
        return [.. PredictedHarm.Unpredicted(trial, findings).Select(finding => finding.Property).Distinct()];
    }
}
