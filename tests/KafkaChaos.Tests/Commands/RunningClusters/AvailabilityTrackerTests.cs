using KafkaChaos.Probing;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Commands;

/// <summary>When a partition of a team's topic is offline, or below its minimum.</summary>
public sealed class AvailabilityTrackerTests
{
    private static readonly PolledPartition Healthy = new(new("orders", 0), 1, [1, 2, 3], [1, 2, 3]);

    [TestCase(2, new[] { 2, 3 }, new int[0], "")]
    [TestCase(2, new[] { 2 }, new int[0], "UnderMinIsr 1,3")]
    [TestCase(-1, new[] { 2 }, new int[0], "Offline 1,2,3")]
    [TestCase(1, new[] { 1, 2, 3 }, new[] { 1 }, "", Description = "an election is due")]
    [TestCase(1, new[] { 1, 2, 3 }, new[] { 2, 3 }, "UnderMinIsr 2,3", Description = "the metadata doesn't know yet")]
    [TestCase(1, new[] { 1, 2, 3 }, new[] { 1, 2, 3 }, "Offline 1,2,3")]
    public void Update_ReplicasAreMissing_ReportsTheStateAndTheBrokers(int leader, int[] inSync, int[] down, string expected)
    {
        var tracker = Tracking(Healthy);
        Array.ForEach(down, broker => tracker.BrokerDown(broker, S(1)));
        Assert.That(Update(tracker, 2, Healthy with { Leader = leader, InSync = inSync }), Is.EqualTo(expected));
    }

    [Test]
    public void Update_NobodyReplacesADeadLeader_IsOfflineAfterTheFailoverTime()
    {
        var tracker = Tracking(Healthy);
        tracker.BrokerDown(1, S(1));
        Assert.That(Update(tracker, 22, Healthy), Is.EqualTo("Offline 1"));
        tracker.BrokerUp(1);
        Assert.That(Update(tracker, 23, Healthy), Is.EqualTo("Available "));
    }

    [Test]
    public void Update_NoLeaderButOthersInSync_IsOfflineOnlyAfterTheFailoverTime()
    {
        var (tracker, electing) = (Tracking(Healthy), Healthy with { Leader = -1 });
        Assert.That(Update(tracker, 1, electing) + Update(tracker, 20, electing), Is.Empty);
        Assert.That(Update(tracker, 22, electing), Is.EqualTo("Offline 1,2,3"));
    }

    [Test]
    public void Update_MinimumIsAboveTheReplicas_IsNoOutage()
    {
        var single = Healthy with { Replicas = [1], InSync = [1] };
        Assert.That(Update(Tracking(single), 1, single), Is.Empty);
    }

    [Test]
    public void Update_TopicIsBeingCreated_IsNoOutage()
    {
        var leaderless = Healthy with { Leader = -1, InSync = [] };
        Assert.That(Update(Tracking(leaderless), 1, leaderless), Is.Empty);
    }

    [Test]
    public void Update_OfflineTopicIsDeleted_EndsItsOutage()
    {
        var tracker = Tracking(Healthy);
        Update(tracker, 1, Healthy with { Leader = -1, InSync = [1] });
        Assert.That(Update(tracker, 2), Is.EqualTo("Deleted "));
        Assert.That(tracker.Unavailable, Is.Empty);
    }

    private static AvailabilityTracker Tracking(PolledPartition first)
    {
        var tracker = new AvailabilityTracker(defaultMinInSync: 1, failoverTime: S(20));
        tracker.SetMinInSync("orders", 2);
        Assert.That(Update(tracker, 0, first), Is.Empty);
        return tracker;
    }

    private static string Update(AvailabilityTracker tracker, double at, params PolledPartition[] partitions) =>
        string.Concat(tracker.Update(partitions, S(at)).Select(change => $"{change.State} {string.Join(',', change.Missing)}"));
}
