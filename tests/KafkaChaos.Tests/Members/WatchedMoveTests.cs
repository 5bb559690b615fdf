using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Tests.Checking;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Members;

/// <summary>A team replaces the broker of zone b with a new one while KafkaChaos watches.</summary>
internal sealed class WatchedMoveTests
{
    private const string Leaving = "kafka-b-1";

    [Test]
    public void Watch_BrokerIsDrainedAndLeaves_PassesAndSaysWhatChanged()
    {
        var story = Replacement();
        Leave(story, isDrained: true);

        Assert.That(story.Judge().Verdict, Is.EqualTo(Verdict.Passed), story.Judge().ToString());
        Assert.That(
            story.Find("restarts").Statement,
            Does.Contain("Reassigned: 3 partitions").And.Contain($"Left for good, without a replica: {Leaving}"));
    }

    [Test]
    public void Watch_PartitionsMoveAndNoBrokerLeaves_Passes()
    {
        var story = Replacement();

        Assert.That(story.Judge().Verdict, Is.EqualTo(Verdict.Passed), story.Judge().ToString());
    }

    [Test]
    public void Watch_BrokerLeavesWithReplicas_DoesNotPass()
    {
        var story = Replacement();
        Leave(story, isDrained: false);

        Assert.That(story.Judge().Verdict, Is.Not.EqualTo(Verdict.Passed));
    }

    [Test]
    public void Watch_RecordIsGoneAfterTheReassignment_Fails()
    {
        var story = Replacement();
        Leave(story, isDrained: true);
        story.Remove<ReadRecord>(record => record is { Partition: 1, Sequence: 5 });

        Assert.That(story.Judge().Verdict, Is.EqualTo(Verdict.Failed));
    }

    [Test]
    public void Replicas_ThatAreStillCopied_DoNotCountYet()
    {
        var replicas = new ReplicaHistory(Replacement().History);

        Assert.That(replicas.At(Story.Topic, 0, S(20)), Is.EquivalentTo((int[])[1, 2, 3]));
        Assert.That(replicas.CopyingAt(S(20)).Count(), Is.EqualTo(3));
        Assert.That(replicas.At(Story.Topic, 0, S(31)), Is.EquivalentTo((int[])[1, 3, 4]));
        Assert.That(replicas.CopyingAt(S(31)), Is.Empty);
    }

    // Broker 4 joins at 12 s and copies from 15 s to 30 s. No write has to wait.
    private static Story Replacement()
    {
        var story = WatchedStory.Of();
        story.Remove<HistoryEvent>(change =>
            change is FaultRequested or FaultApplied or BrokerRegistration or PartitionState && change.At > S(10));
        story.Change<SendOperation>(send => send.At == S(27.1), send => send with { At = send.Invoked + S(0.004) });
        story.Add(new BrokerRegistration(4, S(11.9), true, null) { At = S(12) });
        foreach (var partition in Enumerable.Range(0, 3))
        {
            story.Add(new ReplicaAssignment(Story.Topic, partition, [1, 3, 4, 2]) { At = S(15) });
            story.Add(new ReplicaAssignment(Story.Topic, partition, [1, 3, 4]) { At = S(30) });
            story.Add(new PartitionState(Story.Topic, partition, S(29.9), 1, -1, [1, 3, 4], -1) { At = S(30) });
        }

        return story;
    }

    private static void Leave(Story story, bool isDrained)
    {
        WatchedStory.Restart(story, Leaving, 35, null);
        story.Add(new BrokerRegistration(2, S(35.4), false, null) { At = S(35.5) });
        if (isDrained)
        {
            story.Add(new BrokerDrained(Leaving) { At = S(35.2) });
        }
    }
}
