using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>Kafka takes a partition out of its metadata while its brokers go on serving it, as after a migration that began with what an earlier one had left.</summary>
public sealed class RemovedPartitionTests
{
    [Test]
    public void AllItsRecordsAreLostThoughABrokerStillHandsThemOut()
    {
        var story = Removed();
        var acknowledged = story.Of<SendOperation>().Count(send => send.Partition == 1 && send.Outcome == Outcome.Ok);
        var lost = story.Find("lost");
        Assert.That((lost.Verdict, lost.Figures.Single(figure => figure.Name == "lost").Value), Is.EqualTo((Verdict.Failed, (double)acknowledged)));
        Assert.That(lost.Cause, Does.StartWith("Kafka removed orders from its metadata at "));
        Assert.That(story.Find("recovery"), Has.Property(nameof(Finding.Verdict)).EqualTo(Verdict.Failed).And.Property(nameof(Finding.Statement)).Contains("Kafka removed orders/1 from its metadata"));
    }

    [Test]
    public void WhoAsksForTheLossGetsIt()
    {
        var story = Removed();
        story.Scenario = story.Scenario with { Expect = story.Scenario.Expect with { Lost = new Limit<long>(Comparison.AtLeast, 1) } };
        Assert.That(story.Judge().Verdict, Is.EqualTo(Verdict.Passed));
    }

    [Test]
    public void OneThatWasCreatedAgainIsJudgedByItsLog()
    {
        var story = Removed();
        story.Add(new PartitionState(Story.Topic, 1, story.Events[^1].At, 2, 9, [1, 2, 3], 2) { At = story.Events[^1].At + S(0.1) });
        Assert.That(story.Find("lost").Verdict, Is.EqualTo(Verdict.Passed));
    }

    [TestCase(true, 0L, Description = "its brokers still serve it")]
    [TestCase(false, null)]
    public void Partition_GoneWithTheVotersData_FailsTheRecoveryButIsNotLost(bool isServed, long? lost)
    {
        var story = Removed();
        story.Add(new FaultApplied(0, Fault.Damage, "zookeeper-b-1", S(25), S(25), S(25), "its log is missing") { At = S(25) });
        if (!isServed)
        {
            story.Remove<ReadRecord>(read => read.Partition == 1);
            story.Change<ReadEnded>(end => end.Partition == 1, end => end with { EndOffset = 0, Position = 0, EndAfter = 0 });
        }

        var impact = story.Judge().Impact!;

        Assert.That((impact.LostRecords, impact.UnreadRecords), Is.EqualTo((lost, isServed ? 0 : 74)));
        Assert.That(story.Find("recovery").Verdict, Is.EqualTo(Verdict.Failed));
    }

    private static Story Removed()
    {
        var story = new Story();
        story.Add(new ReplicaAssignment(Story.Topic, 1, []) { At = story.Of<PartitionState>().Max(state => state.At) + S(0.1) });
        return story;
    }
}
