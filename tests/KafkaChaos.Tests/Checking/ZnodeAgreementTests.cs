using KafkaChaos.Checking;
using KafkaChaos.Histories;
using NUnit.Framework;

namespace KafkaChaos.Tests.Checking;

public sealed class ZnodeAgreementTests
{
    private const string Property = "znodes-agree";

    [Test]
    public void Check_HistoryWithoutAComparison_SaysNothing() =>
        Assert.That(new Story().Judge().Findings.Select(finding => finding.Property), Does.Not.Contain(Property));

    [Test]
    public void Check_EqualTrees_Passes()
    {
        var story = new Story().CompareZnodes();
        story.Passes();
        Assert.That(story.Find(Property).Statement, Is.EqualTo("3 ZooKeeper servers have the same 200 znodes."));
    }

    [Test]
    public void Check_ServerWithAHole_FailsAndNamesIt()
    {
        var copies = new Dictionary<string, string> { ["zookeeper-a-1"] = "version 0", ["zookeeper-c-1"] = "version 0" };
        var story = WithServerB(new("zookeeper-b-1", Serves: true, 109, null));
        story.Change<ZnodesCompared>(
            _ => true, compared => compared with { Differing = 91, Differences = [new("/trail/7", copies)] });
        var finding = story.OnlyObjects(Property);
        Assert.That(finding.Statement, Does.StartWith("zookeeper-b-1 differs from the other ZooKeeper servers in 91"));
        Assert.That(finding.Statement, Does.Contain("zookeeper-b-1 has 109"));
        Assert.That(finding.Nodes, Is.EqualTo(["zookeeper-b-1"]));
        Assert.That(finding.Evidence[0].Text, Is.EqualTo("/trail/7: missing on zookeeper-b-1"));
    }

    [TestCase(true, "connection lost")]
    [TestCase(false, null)]
    public void Check_ServingServerWasNotRead_IsInconclusive(bool answered, string? error) =>
        WithServerB(new("zookeeper-b-1", answered, null, error)).OnlyObjects(Property, Verdict.Inconclusive);

    [Test]
    public void Check_ServerStayedDown_ComparesTheOthers()
    {
        var story = WithServerB(new("zookeeper-b-1", Serves: false, null, null));
        story.Remove<MemberRole>(role => role is { Node: "zookeeper-b-1", Mode: MemberMode.Follower });
        Assert.That(story.Find(Property).Statement,
            Is.EqualTo("2 ZooKeeper servers have the same 200 znodes. zookeeper-b-1 did not serve."));
    }

    [Test]
    public void ZnodeLoss_AllServersLackAnAcknowledgedZnode_Fails()
    {
        var story = new Story().CompareZnodes();
        story.Change<ZnodesCompared>(_ => true, compared => compared with { Lost = ["/trail/7"] });
        Assert.That(story.OnlyObjects("znode-loss").Statement, Does.StartWith("No ZooKeeper server has 1 of the 150 znodes"));
    }

    private static Story WithServerB(ServerTree server)
    {
        var story = new Story().CompareZnodes();
        story.Change<ZnodesCompared>(_ => true,
            compared => compared with { Servers = [compared.Servers[0], server, compared.Servers[2]] });
        return story;
    }
}
