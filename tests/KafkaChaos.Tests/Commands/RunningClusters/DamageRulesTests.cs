using KafkaChaos.Model;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>What may be done to a cluster that somebody else needs.</summary>
public sealed class DamageRulesTests
{
    private static readonly Node A1 = new("a-1", NodeKind.Kafka, 1, "a"), A2 = new("a-2", NodeKind.ZooKeeper, 1, "a"), B = new("b", NodeKind.Kafka, 2, "b"), Other = new("other", NodeKind.Kafka, 3, "a");

    private static readonly HashSet<Fault> Commands = [Fault.Kill, Fault.Stop, Fault.Start];

    [Test]
    public void OneZoneMayBeDownAndNoSecondOne()
    {
        Assert.That(Objection(Fault.Kill, [A1, A2], []), Is.Null);
        Assert.That(Objection(Fault.Kill, [A2], [A1]), Is.Null);
        Assert.That(Objection(Fault.Kill, [A1, B], []), Does.Contain("nodes of several zones would be down at once (a-1, b)"));
        Assert.That(Objection(Fault.Stop, [B], [A1]), Does.Contain("set at-once to 2"));
        Assert.That(Objection(Fault.Start, [B], [A1, B]), Is.Null, "healing is always right");
    }

    [Test]
    public void ANumberOfTheUsersGoesBeforeZones()
    {
        Assert.That(Objection(Fault.Kill, [A1, B], [], 2), Is.Null);
        Assert.That(Objection(Fault.Kill, [A1, A2], [], 1), Does.Contain("2 nodes would be down at once (a-1, a-2), and at-once allows 1"));
        Assert.That(Objection(Fault.Kill, [A1], [A1], 1), Is.Null, "the same");
    }

    [Test]
    public void ANodeThatIsNotListedIsRefusedEvenToHealIt([Values(Fault.Kill, Fault.Stop, Fault.Start, Fault.Restart)] Fault fault) =>
        Assert.That(Objection(fault, [A1, Other], [], 9), Does.Contain("other isn't listed under nodes, so KafkaChaos doesn't touch it"));

    [TestCase(Fault.Pause, "nobody said how to pause a node here")]
    [TestCase(Fault.PowerOff, "a power loss isn't possible on a cluster that KafkaChaos didn't start")]
    [TestCase(Fault.Wipe, "a disk wipe isn't possible")]
    [TestCase(Fault.FillDisk, "isn't possible")]
    [TestCase(Fault.StallDisk, "a disk stall isn't possible")]
    [TestCase(Fault.SlowDisk, "a disk slowdown isn't possible")]
    [TestCase(Fault.Damage, "isn't possible")]
    [TestCase(Fault.Upgrade, "isn't possible")]
    [TestCase(Fault.Migrate, "isn't possible")]
    [TestCase(Fault.Finalize, "isn't possible")]
    [TestCase(Fault.Isolate, "isn't possible")]
    public void WhatCannotBeUndoneFromOutsideIsRefused(Fault fault, string why) => Assert.That(Objection(fault, [A1], []), Does.Contain(why));

    [Test]
    public void WhereNodesCanBeIsolatedTheyCountAsDown()
    {
        var rules = new DamageRules(new HashSet<string> { "a-1", "a-2", "b" }, new HashSet<Fault> { Fault.Kill, Fault.Start, Fault.Isolate, Fault.Heal }, null);
        Assert.That(rules.Objection(Fault.Isolate, [A1, A2], [], _ => false), Is.Null);
        Assert.That(rules.Objection(Fault.Isolate, [B], [A1], node => node == A1), Does.Contain("nodes of several zones would be down at once"));
        Assert.That(rules.Objection(Fault.Isolate, [A1], [A1], _ => false), Is.EqualTo("a-1 is down, which has to be undone first"));
        Assert.That(rules.Objection(Fault.Kill, [A1], [A1], node => node == A1), Is.EqualTo("a-1 is isolated, which has to be undone first"), "its own network would end, and the isolation with it");
        Assert.That(rules.Objection(Fault.Heal, [A1], [A1], node => node == A1), Is.Null);
        Assert.That(rules.Objection(Fault.Slow, [A1], [], _ => false), Does.Contain("isn't possible"));
    }

    [TestCase(Peers.All, Direction.Both, true)]
    [TestCase(Peers.Clients, Direction.Both, false)]
    [TestCase(Peers.All, Direction.In, false)]
    public void NodesAreOnlyIsolatedFromEverybody(Peers from, Direction direction, bool isAllowed) =>
        Assert.That(DamageRules.Objection(new FaultOptions.Isolation(from, direction)), isAllowed ? Is.Null : Does.Contain("leave from and direction out"));

    [Test]
    public void AFaultWithoutItsUndoIsRefused() =>
        Assert.That(new DamageRules(new HashSet<string> { A1.Name }, new HashSet<Fault> { Fault.Kill }, null).Objection(Fault.Kill, [A1], [], _ => false), Is.EqualTo("nobody said how to start a node here"));

    private static string? Objection(Fault fault, Node[] nodes, Node[] down, int? atOnce = null) => new DamageRules(new[] { A1, A2, B }.Select(node => node.Name).ToHashSet(), Commands, atOnce).Objection(fault, nodes, down, _ => false);
}
