using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

public sealed class ReplicaAgreementTests
{
    private const string Property = "replicas-agree";

    [Test]
    public void Check_EqualReplicas_Passes() => Assert.That(
        new Story().CompareReplicas().Find(Property).Statement,
        Is.EqualTo("In 3 partitions, all in-sync replicas have the same records."));

    [Test]
    public void Check_FollowerHasOtherContent_Fails()
    {
        var finding = WithOtherContent().OnlyObjects(Property);
        Assert.That(finding.Statement,
            Does.EndWith("orders/1 at offsets 50 to 73: 24 records on kafka-a-1, kafka-c-1; other content on kafka-b-1."));
        Assert.That(finding.Nodes, Is.EqualTo(["kafka-b-1"]));
    }

    [TestCase("log.retention.hours", "168", Verdict.Failed)]
    [TestCase("log.retention.bytes", "-1", Verdict.Failed)]
    [TestCase("log.retention.bytes", "1000", Verdict.Passed)]
    [TestCase("log.retention.ms", "10000", Verdict.Passed)]
    public void Check_FollowerLacksItsFirstSegment_FailsUnlessRetentionExplainsIt(string key, string value, Verdict verdict)
    {
        var story = WithFollower(log => log with { Start = 50, Blocks = [log.Blocks![1]] });
        story.Change<ClusterDescribed>(_ => true,
            cluster => cluster with { Kafka = cluster.Kafka.Append(new(key, value)).ToDictionary() });
        Assert.That(story.Find(Property).Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void Check_ReplicaLeftTheInSyncReplicas_IsNotCompared()
    {
        var story = WithOtherContent();
        story.Add(new PartitionState(Story.Topic, 1, S(51.1), 3, 1, [1, 3], 2) { At = S(51.2) });
        Assert.That(story.Find(Property).Verdict, Is.EqualTo(Verdict.Passed));
    }

    [Test]
    public void Check_InSyncReplicaWasNotRead_IsInconclusive()
    {
        var story = new Story().CompareReplicas();
        story.Remove<ReplicaLog>(log => log.Node == "kafka-b-1");
        story.OnlyObjects(Property, Verdict.Inconclusive);
    }

    [TestCase(false, Verdict.Passed)]
    [TestCase(true, Verdict.Failed)]
    public void Check_ScenarioAllowsLostRecords_FailsOnlyIfItDemandsAgreement(bool isDemanded, Verdict verdict)
    {
        var story = WithOtherContent();
        story.Scenario =
            story.Scenario with { Expect = new Expectations(Lost: Limit.AtMost(5L)) { ReplicasAgree = isDemanded } };
        Assert.That(story.Find(Property).Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void Check_DemandedButNotRecorded_IsInconclusive()
    {
        var story = new Story();
        Assert.That(DiskEvidence.ComparesReplicas(story.Scenario, story.History), Is.False);
        story.Scenario = story.Scenario with { Expect = story.Scenario.Expect with { ReplicasAgree = true } };
        Assert.That(DiskEvidence.ComparesReplicas(story.Scenario, story.History), Is.True);
        story.OnlyObjects(Property, Verdict.Inconclusive);
    }

    private static Story WithOtherContent() =>
        WithFollower(log => log with { Blocks = [log.Blocks![0], log.Blocks[1] with { Digest = "other" }] });

    private static Story WithFollower(Func<ReplicaLog, ReplicaLog> change)
    {
        var story = new Story().CompareReplicas();
        story.Change(log => log is { Node: "kafka-b-1", Partition: 1 }, change);
        return story;
    }
}
