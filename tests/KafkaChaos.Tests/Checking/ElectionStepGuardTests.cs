using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.StepStory;

namespace KafkaChaos.Tests.Checking;

/// <summary>A step that elects the preferred leaders counts only if a partition under load moved back for it.</summary>
internal sealed class ElectionStepGuardTests
{
    private static readonly ProducerLoad Writer = new(6, Acks.All, true, 100) { Topics = [Story.Topic] };

    [TestCase(30.25, ExpectedResult = Verdict.Passed)]
    [TestCase(30.5, ExpectedResult = Verdict.Passed)]
    [TestCase(25, ExpectedResult = Verdict.Passed, Description = "Kafka's own rebalance was faster.")]
    [TestCase(31, ExpectedResult = Verdict.Inconclusive)]
    public Verdict Election_LeaderMovesBack_CountsUntilTheStepIsDone(double at) => Decide(Elected(movedAt: at)).Verdict;

    [TestCase(24, Fault.Pause, ExpectedResult = Verdict.Passed)]
    [TestCase(26, Fault.Pause, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(26, Fault.Resume, ExpectedResult = Verdict.Passed)]
    [TestCase(35, Fault.Pause, ExpectedResult = Verdict.Passed)]
    public Verdict Election_KafkaWasFaster_CountsOnlyAMoveSinceTheLastFault(double at, Fault fault)
    {
        var story = Displaced();
        if (fault == Fault.Resume)
        {
            story.Take(22, Fault.Pause, VoterA);
        }

        return Decide(Elect(story.Take(at, fault, VoterA).Lead(25, 1, 2, 1, 2, 3), 30, elected: 0)).Verdict;
    }

    [Test]
    public void Election_SecondStepFindsNothingToMove_OnlyTheFirstPasses()
    {
        var story = Elect(Elected(), 40, elected: 0);

        var verdicts = Bite.Check(story.Trial).OfType<ElectionFact>().Select(fact => fact.Verdict);

        Assert.That(verdicts, Is.EqualTo([Verdict.Passed, Verdict.Inconclusive]));
    }

    [Test]
    public void Election_KafkaMovedAnotherPartitionBefore_CountsOnlyItsOwnMove()
    {
        var story = Elected().Lead(14, 0, 3, 2, 3).Lead(20, 0, 3, 1, 2, 3).Lead(25, 0, 1, 1, 2, 3);

        Assert.That(Decide(story).Moves.Select(move => move.State.Partition), Is.EqualTo([1]));
    }

    [TestCase(23.5, ExpectedResult = false)]
    [TestCase(25.5, ExpectedResult = true)]
    [TestCase(21.5, ExpectedResult = true)]
    public bool Election_ARecordIsDueEvery13Seconds_NeedsOneWithinFiveOfTheMove(double due)
    {
        var story = Elected().Edit(scenario => scenario with { Load = new(Writer with { Rate = 3.0 / 13 }) });
        story.Story.Remove<SendOperation>(send => (send.Scheduled.TotalSeconds - (send.Partition == 1 ? due : 30)) % 13 != 0);

        var fact = Decide(story);

        Assert.That(fact.MovedOnlyIdle, Is.EqualTo(fact.Verdict == Verdict.Inconclusive));
        return fact.Verdict == Verdict.Passed;
    }

    [Test]
    public void Election_ProducerWaitsAllAroundTheMove_IsUnderLoad() =>
        Assert.That(Decide(Elected().Stall(24, 37, partition: 1)).Verdict, Is.EqualTo(Verdict.Passed));

    [TestCase(30, 33, 1, ExpectedResult = true)]
    [TestCase(31, 34, 1, ExpectedResult = true, Description = "Brokers hear of the move a moment later.")]
    [TestCase(32, 35, 1, ExpectedResult = false)]
    [TestCase(26, 29, 1, ExpectedResult = false)]
    [TestCase(30, 33, 0, ExpectedResult = false)]
    public bool LongestPause_ProducerStalls_CountsOnlyAtTheMoveOfItsPartition(double from, double to, int partition) =>
        Decide(Elected().Stall(from, to, partition)).LongestPause > S(2);

    [TestCase(Story.Topic, ExpectedResult = Verdict.Passed)]
    [TestCase("other", ExpectedResult = Verdict.Inconclusive)]
    public Verdict Election_ProducerWithoutAcks_IsLoadOnItsOwnTopicOnly(string topic)
    {
        var unanswered = Writer with { Name = Story.Producer, Acks = Acks.None, Idempotence = false, Topics = [topic] };
        var reader = new ConsumerLoad("reader", [Story.Topic], null, 1, false);
        var story = Writing(new([unanswered, Writer with { Name = "second", Topics = ["other"] }], [reader]), topic);

        return Decide(story).Verdict;
    }

    [Test]
    public void Election_MovesOnlyATopicThatTheLoadDoesNotUse_HasNoMoves()
    {
        var fact = Decide(Writing(new(Writer with { Topics = ["other"] }), "other"));

        Assert.That((fact.Verdict, fact.MovedOnlyIdle), Is.EqualTo((Verdict.Inconclusive, false)));
    }

    [Test]
    public void Election_LoadEndedJustBefore_IsInconclusive()
    {
        var story = Elected();
        story.Story.Remove<SendOperation>(send => send.Scheduled > S(29));

        var fact = Decide(story);

        Assert.That((fact.Verdict, fact.Gap), Is.EqualTo((Verdict.Inconclusive, new ProofGap.OfLoad(LoadGap.NothingDueAfter))));
    }

    private static ElectionFact Decide(StepStory story) => ElectionProof.Of(story.Trial, story.LastStep)!;

    // After its restart, kafka-b-1 is in sync again, but kafka-c-1 still leads its partition.
    private static StepStory Displaced() => new StepStory()
        .Change<ClusterDescribed>(cluster => cluster with
        {
            Kafka = new Dictionary<string, string>(cluster.Kafka) { ["auto.leader.rebalance.enable"] = "true" },
        })
        .Cycle(Fault.Restart, 12, 14, B).Lead(12.5, 1, 3, 1, 3).Lead(16, 1, 3, 1, 2, 3);

    private static StepStory Elect(StepStory story, double at, int elected) =>
        story.Plan(Fault.ElectLeaders).Add(new LeadersElected(story.LastStep, S(at), elected, 0) { At = S(at + 0.5) });

    private static StepStory Elected(double movedAt = 30.25) =>
        Elect(Displaced().Lead(movedAt, 1, 2, 1, 2, 3), 30, elected: movedAt > 30 ? 1 : 0);

    private static StepStory Writing(Load load, string topic) => Elected()
        .Layout(topology => topology with { Topics = [.. topology.Topics, new TopicLayout("other", 3, 3, 2)] })
        .Edit(scenario => scenario with { Load = load })
        .Change<SendOperation>(send => send with { Topic = topic });
}
