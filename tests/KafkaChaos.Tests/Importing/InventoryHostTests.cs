using KafkaChaos.Model;
using KafkaChaos.Planning;
using NUnit.Framework;
using static KafkaChaos.Tests.Importing.Imported;

namespace KafkaChaos.Tests.Importing;

/// <summary>Which hosts of an inventory are one machine, and which ZooKeepers vote.</summary>
public sealed class InventoryHostTests
{
    private const string Line = "zookeeper_properties: { server.4: 'zk4:2888:3888:observer' }";

    [TestCase("m1\nm2 ansible_host=m1\nm3")]
    [TestCase("m1 ansible_host=M2\nm2\nm3")]
    [TestCase("m1 ansible_host=192.0.2.1\nm2 ansible_host=m1\nm3")]
    [TestCase("m1 ansible_host=m2\nm2 ansible_host=m1\nm3")]
    [TestCase("m1 ansible_host=192.0.2.1\nm2 ansible_host=192.0.2.1 ansible_port=22\nm3")]
    [TestCase("m1 ip=192.0.2.1\nm2 ip=192.0.2.1\nm3 ip=192.0.2.3\n[kafka:vars]\nansible_host={{ ip }}")]
    public void Hosts_ThatAnsibleReachesAtOneAddress_AreOneMachine(string hosts)
    {
        var found = Of(ThreeSites, ("hosts", $"[kafka]\n{hosts}"));

        Assert.That(found.Topology.Brokers.Select(broker => broker.Machine), Is.EqualTo((string?[])["m1", "m1", null]));
    }

    [Test]
    public void Machine_WithNodesInTwoZones_IsUnconfirmedAndNotCalledSeparate()
    {
        var found = Of(ThreeSites, ("hosts.ini", TeamInventory.Hosts.Replace("192.0.2.12", "192.0.2.11", StringComparison.Ordinal)),
            TeamInventory.Variables);

        Assert.That(found.Unconfirmed, Has.One.Contains("k1, k2 share a machine"));
        Assert.That(found.Brief, Has.None.Contains("one for each node"));
        Assert.That(found.Survival.Answer, Is.EqualTo(Answer.Conditional));
        Assert.That(found.SurvivalOf(Unit.Machine).Answer, Is.EqualTo(Answer.Conditional));
    }

    [TestCase("", "peerType: observer")]
    [TestCase("", "zookeeper_peer_type: Observer")]
    [TestCase("", "zoo_cfg: { peerType: observer }")]
    [TestCase("", "is_observer: yes")]
    [TestCase("", "observers: [zk4]")]
    [TestCase("[observers]\nzk4", "")]
    public void Observer_WhoseServerLineThePlaybookWrites_IsUnconfirmedUntilThatIsGiven(string group, string variable)
    {
        var (open, settled) = (WithFourth(group, variable), WithFourth(group, $"{variable}\n{Line}"));

        Assert.That(open.Unconfirmed, Has.One.Contains("zk4 may be an observer"));
        Assert.That((open.Survival.Answer, open.Topology.Voters.Count()), Is.EqualTo((Answer.Conditional, 3)));
        Assert.That(open.Result.Next, Does.Contain(Line));
        Assert.That(settled.Unconfirmed, Is.Empty);
        Assert.That((settled.Survival.Answer, settled.Topology.Voters.Count()), Is.EqualTo((Answer.Yes, 3)));
    }

    [TestCase("peerType: participant")]
    [TestCase("is_observer: false")]
    [TestCase("observers: [zk9]")]
    public void Voter_WithAVariableThatSaysSo_IsNotInDoubt(string variable)
    {
        var found = WithFourth("", variable);

        Assert.That((found.Topology.Voters.Count(), found.Unconfirmed.Count), Is.EqualTo((4, 0)));
    }

    [Test]
    public void PeerType_ThatConfluentsPlaybooksIgnore_IsNamedByTheGate()
    {
        var found = WithFourth("", "zookeeper_custom_properties: { peerType: observer }");

        Assert.That(found.SurvivalOf(Unit.Machine).Caveats, Has.One.StartsWith("zk4 votes despite peerType=observer"));
    }

    private static Imported WithFourth(string group, string variables) => Of(
        ThreeSites with { Zones = ["zk1=x", "zk2=y", "zk3=z", "zk4=x"] },
        ("hosts.ini", $"{TeamInventory.Hosts}\nzk4\n{group}"),
        TeamInventory.Variables,
        ("host_vars/zk4.yml", variables));
}
