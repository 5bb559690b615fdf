using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>Observations that cannot be right, or that show what no other check looks for, never pass.</summary>
public sealed class ContradictionTests
{
    private static readonly (string Seen, Action<Story> Change)[] Odd =
    [
        ("broker 9 was observed at 8 s, but the scenario has no such node", story => story.Change<ControllerSeen>(one => one.At == S(8), one => one with { Broker = 9 })),
        ("broker 9 was observed", story => story.Change<BrokerRegistration>(one => one is { Broker: 1 } && one.At == S(8), one => one with { Broker = 9 })),
        ("zookeeper-d-1 was observed", story => story.Add(new MemberRole("zookeeper-d-1", S(11), MemberMode.Leader, 1) { At = S(12) })),
        ("orders/0 was led by broker 1, which is not in its ISR []", story => story.Change<PartitionState>(one => one.Partition == 0 && one.At == S(9.5), one => one with { InSync = [] })),
        ("step 2 was taken at 40 s, but the scenario has 1 step", story => story.Scenario = story.Scenario with { Steps = [story.Scenario.Steps[0]] }),
        ("orders/2 was observed, but the scenario gives orders 2 partitions", story => story.Scenario = story.Scenario with { Topology = story.Scenario.Topology with { Topics = [story.Scenario.Topology.Topics[0] with { Partitions = 2 }] } }),
        ("the quorum probe read #900 at the end, but that write is missing", story => story.Change<QuorumRead>(_ => true, one => one with { Sequence = 900 })),
    ];

    [Test]
    public void WhatCannotBeRightIsAMistakeOfTheRecording()
    {
        foreach (var (seen, change) in Odd)
        {
            var story = new Story();
            change(story);
            Assert.That(story.Judge().Verdict, Is.Not.EqualTo(Verdict.Passed), seen);
            Assert.That(story.Find("recording").Statement, Does.Contain(seen));
        }
    }

    [Test]
    public void AnEpochThatIsLowerAtTheEndShowsThatMetadataWasLost()
    {
        var story = new Story();
        story.Add(new PartitionState(Story.Topic, 0, S(47.9), 1, 0, [1, 2, 3], 2) { At = S(48) });
        Assert.That(story.OnlyObjects("double-leadership").Statement, Is.EqualTo("Metadata was lost: orders/0 was in epoch 0 at the end, and in epoch 1 before."));

        // Whoever asked was at a server that lagged.
        story.Add(new PartitionState(Story.Topic, 0, S(48.4), 1, 1, [1, 2, 3], 2) { At = S(48.5) });
        story.Passes();
    }

    [Test]
    public void ABrokerThatIsNotRegisteredAtTheEndHasNotRecovered()
    {
        var story = new Story();
        story.Add(new BrokerRegistration(1, S(47.9), false, null) { At = S(48) });
        Assert.That(story.OnlyObjects("recovery").Statement, Does.Contain("kafka-a-1 is not registered"));
    }

    [Test]
    public void SettingsThatTheHistoryDoesNotDescribeAreTheScenarios()
    {
        var story = new Story();
        var expected = story.Trial.Expect.LeadersElectedWithin;
        story.Change<ClusterDescribed>(_ => true, one => one with { Kafka = new Dictionary<string, string>(), ZooKeeper = new Dictionary<string, string>() });
        Assert.That(story.Trial.Expect.LeadersElectedWithin, Is.EqualTo(expected));
    }
}
