using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>Every producer must have written, and none may have given up.</summary>
internal sealed class ProducerGuardTests
{
    private const string OutOfSequence = "OutOfOrderSequenceNumber: refused";

    private static readonly ProducerLoad Writer = new(6, Acks.All, true, 100) { Name = "writer", Topics = [Story.Topic] };

    [TestCase(ProducerFailure.Fatal, OutOfSequence, 0, Verdict.Failed)]
    [TestCase(ProducerFailure.Fatal, OutOfSequence, 5, Verdict.Passed)]
    [TestCase(ProducerFailure.Fenced, "fenced", 5, Verdict.Failed)]
    [TestCase(ProducerFailure.Unanswered, "no answer", 5, Verdict.Inconclusive)]
    public void Client_GivesUp_PassesOnlyAsPartOfAnAllowedLoss(ProducerFailure how, string why, long mayLose, Verdict verdict)
    {
        var story = new Story().Expecting(new(Lost: Limit.AtMost(mayLose)));
        story.Add(new ProducerFailed(Story.Producer, how, why) { At = S(47) });

        Assert.That(Find(story).Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void Producer_NeverWritesBesideOneThatDoes_IsIdle()
    {
        var fact = Producer.Check(BesideIdleProducer().Trial).Single();

        Assert.That((fact.Verdict, fact.Idle.Single()), Is.EqualTo((Verdict.Inconclusive, "idle")));
    }

    [Test]
    public void Producer_OnePartitionNeverAnswers_HasWritten()
    {
        var story = new Story(outcome: number => number < 74 ? Outcome.Unknown : Outcome.Ok);

        Assert.That(Find(story).Verdict, Is.EqualTo(Verdict.Passed));
    }

    [TestCase(Outcome.Unknown, Verdict.Passed)]
    [TestCase(Outcome.Failed, Verdict.Inconclusive)]
    public void Producer_AsksForNoAcknowledgement_HasWrittenUnlessItsClientRefusedAll(Outcome outcome, Verdict verdict)
    {
        var story = Quiet(Acks.None);
        story.Change<SendOperation>(_ => true, send => send with { Outcome = outcome, Offset = null });
        story.Remove<ReadRecord>(_ => outcome == Outcome.Failed);

        Assert.That(Find(story).Verdict, Is.EqualTo(verdict));
    }

    private static Story BesideIdleProducer()
    {
        var story = Quiet();
        var topology = story.Scenario.Topology;
        story.Scenario = story.Scenario with
        {
            Topology = topology with { Topics = [.. topology.Topics, new("audit", 1, 3, 2)] },
            Load = new([Writer with { Name = "idle", Topics = ["audit"] }, Writer], []),
        };
        story.Change<SendOperation>(_ => true, send => send with { Producer = "writer.1" });
        story.Change<ReadRecord>(_ => true, read => read with { Producer = "writer.1" });
        return story;
    }

    private static Finding Find(Story story) => Checks.Run("producer", story.Trial).Single();
}
