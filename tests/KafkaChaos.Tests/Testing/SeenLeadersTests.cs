using NUnit.Framework;

namespace KafkaChaos.Tests.Testing;

internal sealed class SeenLeadersTests
{
    [Test]
    public void Of_AFaultOnTheLeader_HasNoFollower()
    {
        var leaders = new SeenLeaders();

        leaders.Note(LedBy("a"), hit: "a");

        Assert.That(leaders.Of(The.LeaderOf("orders", 0)), Is.EqualTo(["a"]));
    }

    [Test]
    public void Of_AFaultOnAFormerLeader_HasOnlyItsSuccessor()
    {
        var leaders = new SeenLeaders();

        leaders.Note(LedBy("a"));
        leaders.Note(LedBy("b"), hit: "a");

        Assert.That(leaders.Of(The.QuorumLeader), Is.EqualTo(["b"]));
    }

    [Test]
    public void Of_AFaultDuringAnElection_HasTheNodeThatItHit()
    {
        var leaders = new SeenLeaders();

        leaders.Note(LedBy("a"), hit: "a");
        leaders.Note(LedBy(null), hit: "b");

        Assert.That(leaders.Of(The.Controller), Is.EquivalentTo(["a", "b"]));
    }

    private static ClusterSnapshot LedBy(string? leader)
    {
        string[] names = ["a", "b", "c"];
        var nodes = names.Select((name, id) => new NodeSnapshot(name, id, name, name, ["broker", "voter"], "up", []));
        return new([.. nodes], leader, leader, [new("orders", 0, leader, names, names)], []);
    }
}
