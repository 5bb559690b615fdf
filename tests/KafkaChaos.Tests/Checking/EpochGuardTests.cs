using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Checking.Verdict;
using static KafkaChaos.Tests.Checking.MetadataStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>Who may lead in which epoch. At first, the quorum and the controller are in epoch 1.</summary>
internal sealed class EpochGuardTests
{
    private const string Spare = "voter-4";
    private const string Truncation = "Attempt to truncate to offset 7, which is below the current high watermark 9";

    private static TestCaseData[] Holders =>
    [
        Case("two leaders of a partition", new MetadataStory().Partition(20, 3, 0, 1, 3), Failed),
        Case("one of them has the id 0",
            Beside(new("broker-0", NodeKind.Kafka, 0, "z1")).Partition(20, 0, 0, 0, 3), Failed),
        Case("no leader, in the same epoch", new MetadataStory().Partition(20, -1, 0, 2), Passed),
        Case("two controllers, one for one poll",
            new MetadataStory().Controller(20, 1, 2).Controller(20.25, 2, 2), Passed),
        Case("two controllers, each for two polls",
            new MetadataStory().Controller(20, 1, 2).Controller(20.5, 2, 2), Failed),
        Case("two controllers in KRaft's log",
            new MetadataStory(isKRaft: true).Controller(20, 11, 2).Controller(20.25, 12, 2), Failed),
        Case("lower epoch at the end", SetBack(), Failed),
        Case("lower epoch in between", SetBack().Partition(41, 3, 2, 1, 3), Passed),
        Case("lower epoch after a broker's wipe", SetBack().Wipe(30, B1), Failed),
        Case("lower epoch after a voter's wipe, too", SetBack().Wipe(30, B1, V1), Passed),
    ];

    private static TestCaseData[] Terms =>
    [
        Case("two in one epoch", new MetadataStory().Leads(20, V2, 1), Failed),
        Case("two whose epochs were not seen", new MetadataStory().Leads(20, V2, null).Leads(30, V3, null), Passed),
        Case("two in an epoch that a later poll lacks",
            new MetadataStory().Leads(20, V2, 2).Leads(21, V2, null).Leads(30, V3, 2), Failed),
        Case("the old epoch at first, on ZooKeeper", new MetadataStory().Leads(20, V2, 1).Leads(21, V2, 2), Passed),
        Case("the old epoch at first, on KRaft",
            new MetadataStory(isKRaft: true).Leads(20, V2, 1).Leads(21, V2, 2), Failed),
    ];

    private static TestCaseData[] Elections =>
    [
        Case("one", new MetadataStory().Leads(20, V2, 2), Passed),
        Case("two", new MetadataStory().Leads(20, V2, 2).Leads(30, V3, 3), Failed),
        Case("one before the load", new MetadataStory().Leads(10, V2, 2).Leads(30, V3, 3), Passed),
        Case("the same leader twice", new MetadataStory(isKRaft: true).Leads(20, V1, 2).Leads(30, V1, 3), Failed),
        Case("no leader before the load", Unled().Leads(20, V1, 1), Inconclusive),
        Case("no epoch before the load", Unled().Leads(5, V1, null), Inconclusive),
        Case("a standalone server", Unled().Role(5, V1, MemberMode.Standalone, 0), Passed),
    ];

    private static TestCaseData[] Newcomers =>
    [
        Case("it follows", Added().Follows(22, Spare), Passed),
        Case("it leads beside the leader", Added().Leads(22, Spare, 1), Failed),
        Case("it succeeds a leader that doesn't know yet", Added().Leads(22, Spare, 2), Passed),
        Case("it is succeeded in turn",
            Added().Silent(21, V1).Leads(22, Spare, 2).Silent(39, Spare).Leads(40, V2, 3), Passed),
        Case("an old voter is slow to step down", Added().Silent(21, V1).Leads(22, V2, 2).Leads(35, V1, 1), Passed),
    ];

    [TestCaseSource(nameof(Holders))]
    public void Epoch_OfAControllerOrPartition_HasOneHolderAndNeverFalls(MetadataStory story, Verdict verdict) =>
        Assert.That(DoubleLeadership.Check(story.Trial).Single().Verdict, Is.EqualTo(verdict));

    [TestCaseSource(nameof(Terms))]
    public void Epoch_OfTheQuorum_HasOneLeader(MetadataStory story, Verdict verdict) =>
        Assert.That(QuorumLeadership.Check(story.Trial).Single().Verdict, Is.EqualTo(verdict));

    [Test]
    public void Clash_OfQuorumLeaders_TellsWhenAndTheLongestOverlap()
    {
        var story = new MetadataStory().Leads(20, V2, 1).Follows(23.25, V1).Leads(40, V3, 2).Follows(41.25, V2);

        var fact = QuorumLeadership.Check(story.Trial).Single();

        Assert.That((fact.When, fact.LongestOverlap), Is.EqualTo((new Span(S(5), S(20)), S(3))));
    }

    [TestCaseSource(nameof(Elections))]
    public void Elections_AtMostOne_CountFromTheLeaderBeforeTheLoad(MetadataStory story, Verdict verdict)
    {
        story.Expecting(expect => expect with { ElectionsAtMost = 1 });

        Assert.That(ElectionCount.Check(story.Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [TestCaseSource(nameof(Newcomers))]
    public void NewVoter_SplitsTheBrain_OnlyIfItLeadsWithoutAHigherEpoch(MetadataStory story, Verdict verdict)
    {
        var fact = SplitBrain.Check(story.Expecting(expect => expect with { ForbidsSplitBrain = true }).Trial).Single();

        Assert.That((fact.Verdict, fact.IsLimitStated), Is.EqualTo((verdict, true)));
    }

    [Test]
    public void NewVoter_ThatLeadsBeforeItsStepIsDone_SplitsTheBrain()
    {
        var story = Added().Without<FaultApplied>().Leads(22, Spare, 1);

        Assert.That(SplitBrain.Check(story.Trial).Single().Verdict, Is.EqualTo(Failed));
    }

    [TestCase(1, null)]
    [TestCase(2, Failed)]
    public void BrokenInvariant_CountsUnlessThereIsASecondQuorum(int epoch, Verdict? verdict)
    {
        var story = Added().Leads(22, Spare, epoch).Add(new LogLine(V2, LogSign.DigestMismatch, "") { At = S(30) });

        Assert.That(Invariants.Check(story.Trial).SingleOrDefault()?.Verdict, Is.EqualTo(verdict));
    }

    [TestCase(new[] { B1 }, Failed)]
    [TestCase(new[] { B1, V1 }, null)]
    public void BrokenInvariant_CountsUnlessItsSoftwareLostData(string[] wiped, Verdict? verdict)
    {
        var story = new MetadataStory().Wipe(20, wiped).Add(new LogLine(V2, LogSign.DigestMismatch, "") { At = S(30) });

        Assert.That(Invariants.Check(story.Trial).SingleOrDefault()?.Verdict, Is.EqualTo(verdict));
    }

    // The migration is rolled back at 30 s, which erases the controller and leaves ZooKeeper as it is.
    [TestCase("controller-1", 25, Failed)]
    [TestCase("controller-1", 35, null)]
    [TestCase(V1, 35, Failed)]
    public void BrokenInvariant_CountsUnlessARollbackErasedTheControllers(string node, int at, Verdict? verdict)
    {
        var report = new LogLine(node, LogSign.DigestMismatch, "") { At = S(at) };
        var story = Beside(new("controller-1", NodeKind.Kafka, 11, "z1") { Role = NodeRole.Controller })
            .Add(new MetadataMoved(MetadataMode.KRaft) { At = S(20) })
            .Add(new MetadataMoved(MetadataMode.ZooKeeper) { At = S(30) })
            .Add(node == V1 ? report : report with { Sign = LogSign.ExitError, Text = Truncation });

        Assert.That(Invariants.Check(story.Trial).SingleOrDefault()?.Verdict, Is.EqualTo(verdict));
    }

    private static MetadataStory SetBack() => new MetadataStory().Partition(20, 3, 2, 1, 3).Partition(40, 1, 1, 1, 3);

    private static MetadataStory Unled() => new MetadataStory().Without<MemberRole>(role => role.Node == V1);

    private static MetadataStory Added() =>
        Beside(new(Spare, NodeKind.ZooKeeper, 4, "z1") { IsSpare = true }).Do(20, Fault.AddVoter, Spare);

    private static MetadataStory Beside(Node node) =>
        new MetadataStory().WithTopology(topology => topology with { Nodes = [.. topology.Nodes, node] });
}
