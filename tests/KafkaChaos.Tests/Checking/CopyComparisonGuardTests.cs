using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;


/// <summary>Which copies are compared at the end, and which differences Kafka's own cleanup explains.</summary>
internal sealed class CopyComparisonGuardTests
{
    private const string Server = "zookeeper-b-1";

    [TestCase("cleanup.policy", "delete", Verdict.Failed)]
    [TestCase("cleanup.policy", "compact,delete", null)]
    [TestCase("retention.bytes", "0", Verdict.Passed)]
    [TestCase("retention.bytes", "-1", Verdict.Failed)]
    public void ReplicasAgree_FollowerLacksItsFirstSegment_FailsUnlessTheTopicsCleanupExplainsIt(
        string key, string value, Verdict? verdict)
    {
        var story = WithShortFollower();
        var settings = new Dictionary<string, string> { [key] = value };
        Edit(story, topology => topology with { Topics = [topology.Topics[0] with { Settings = settings }] });

        Assert.That(ReplicaAgreement.Check(story.Trial).SingleOrDefault()?.Verdict, Is.EqualTo(verdict));
    }

    [TestCase(false, Verdict.Passed)]
    [TestCase(true, Verdict.Failed)]
    public void ReplicasAgree_BrokersHaveAShortRetention_ExcusesNothingInARehearsal(bool isRehearsal, Verdict verdict)
    {
        var story = WithShortFollower();
        story.Change<ClusterDescribed>(
            _ => true,
            cluster => cluster with { Kafka = cluster.Kafka.Append(new("log.retention.ms", "10000")).ToDictionary() });
        Edit(story, topology => topology with
        {
            Topics = [.. topology.Topics, new("audit", 1, 3, 2)],
            Rehearsal = isRehearsal ? new() : null,
        });

        Assert.That(ReplicaAgreement.Check(story.Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [TestCase(74, 74, 3)]
    [TestCase(0, 0, 2)]
    [TestCase(74, -1001, 2, Description = "This is librdkafka's offset for no answer.")]
    public void ReplicasAgree_FinalReadWasEmptyOrUnanswered_LeavesThePartitionOut(long end, long endAfter, int compared)
    {
        var story = new Story().CompareReplicas();
        story.Change<ReadEnded>(
            read => read.Partition == 1, read => read with { EndOffset = end, Position = end, EndAfter = endAfter });

        Assert.That(ReplicaAgreement.Check(story.Trial).Single().Comparisons, Has.Count.EqualTo(compared));
    }

    [TestCase("xxy", "c")]
    [TestCase("xy", "ab")]
    [TestCase("xx", "")]
    public void Deviants_CopiesDiffer_AreAllOutsideAMajority(string copies, string deviants)
    {
        string[] nodes = ["a", "b", "c"];

        var found = Deviants.Among(nodes[..copies.Length], node => copies[Array.IndexOf(nodes, node)]);

        Assert.That(string.Concat(found), Is.EqualTo(deviants));
    }

    [TestCase(MemberMode.NotServing, 50, Verdict.Passed)]
    [TestCase(MemberMode.Silent, 50, Verdict.Passed)]
    [TestCase(MemberMode.NotServing, 51, Verdict.Inconclusive, Description = "It was ready during the comparison.")]
    public void ZnodesAgree_ServerWasNotRead_PassesOnlyIfItHadStoppedServing(MemberMode mode, double at, Verdict verdict)
    {
        var story = WithUnreadServer();
        story.Add(new MemberRole(Server, S(at - 0.1), mode, null) { At = S(at) });

        Assert.That(ZnodeAgreement.Check(story.Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void ZnodesAgree_UnreadServerExitedSinceItsLastPoll_ComparesTheOthers()
    {
        var story = WithUnreadServer();
        story.Add(new NodeProcess(Server, ProcessChange.Exited, "exit code 1") { At = S(50.55) });

        Assert.That(ZnodeAgreement.Check(story.Trial).Single().Verdict, Is.EqualTo(Verdict.Passed));
    }

    [TestCase(1L, Verdict.Passed)]
    [TestCase(0L, Verdict.Inconclusive)]
    [TestCase(null, Verdict.Inconclusive)]
    public void ZnodeAcls_OneServerToldNone_IsInconclusive(long? znodes, Verdict verdict)
    {
        var story = new Story();
        story.Add(new AclsRead("zookeeper-a-1", 1, []) { At = S(51) });
        story.Add(new AclsRead(Server, znodes, []) { At = S(51) });

        Assert.That(ZnodeAcls.Check(story.Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void ReplicasAgree_OnlyAnotherTopicIsCompacted_StillFails()
    {
        var story = WithShortFollower();
        var compacted = new Dictionary<string, string> { ["cleanup.policy"] = "compact" };
        var audit = new TopicLayout("audit", 1, 3, 2) { Settings = compacted };
        Edit(story, topology => topology with { Topics = [.. topology.Topics, audit] });

        Assert.That(ReplicaAgreement.Check(story.Trial).Single().Verdict, Is.EqualTo(Verdict.Failed));
    }

    [Test]
    public void ReplicasAgree_ReplicaWasCountedButHasNoChecksums_IsInconclusive()
    {
        var story = new Story().CompareReplicas();
        story.Change<ReplicaLog>(log => log.Node == FaultStory.B, log => log with { Blocks = null });

        Assert.That(ReplicaAgreement.Check(story.Trial).Single().Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    [Test]
    public void ReplicasAgree_AnotherFollowerLeavesTheIsr_StillComparesTheShortOne()
    {
        var story = WithShortFollower().Lead(51.2, leader: 1, [1, 2]);

        Assert.That(ReplicaAgreement.Check(story.Trial).Single().Differing, Has.Count.EqualTo(3));
    }

    [Test]
    public void ZnodesAgree_UnreadServerIsReadyAndAnotherIsNot_IsInconclusive()
    {
        var story = WithUnreadServer();
        story.Add(new MemberRole("zookeeper-a-1", S(50.4), MemberMode.NotServing, null) { At = S(50.5) });

        Assert.That(ZnodeAgreement.Check(story.Trial).Single().Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    [Test]
    public void ZnodesAgree_UnreadServerAnsweredAsServingBeforeAPollSawIt_IsInconclusive()
    {
        var story = WithUnreadServer(serves: true);
        story.Add(new MemberRole(Server, S(49.9), MemberMode.NotServing, null) { At = S(50) });

        Assert.That(ZnodeAgreement.Check(story.Trial).Single().Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    [Test]
    public void ZnodesAgree_MigrationIsDone_ComparesNothing()
    {
        var story = new Story().CompareZnodes();
        story.Add(new MigrationEnded { At = S(45) });

        Assert.That(ZnodeAgreement.Check(story.Trial), Is.Empty);
    }

    [Test]
    public void ZnodeAcls_OneOfTwoServersHasAnotherAcl_Fails()
    {
        var story = new Story();
        story.Add(new AclsRead("zookeeper-a-1", 1, []) { At = S(51) });
        story.Add(new AclsRead(Server, 1, [new("/guarded", "digest:owner:cdrwa", "world:anyone:cdrwa")]) { At = S(51) });

        Assert.That(ZnodeAcls.Check(story.Trial).Single().Verdict, Is.EqualTo(Verdict.Failed));
    }

    private static void Edit(Story story, Func<Topology, Topology> edit) =>
        story.Scenario = story.Scenario with { Topology = edit(story.Scenario.Topology) };

    private static Story WithShortFollower()
    {
        var story = new Story().CompareReplicas();
        story.Change<ReplicaLog>(log => log.Node == FaultStory.B, log => log with { Start = 50, Blocks = [log.Blocks![1]] });
        return story;
    }

    private static Story WithUnreadServer(bool serves = false)
    {
        var story = new Story().CompareZnodes();
        story.Change<ZnodesCompared>(_ => true, compared => compared with
        {
            Servers = [compared.Servers[0], new(Server, serves, null, null), compared.Servers[2]],
        });
        return story;
    }
}
