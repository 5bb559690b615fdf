using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>When a cluster is worse off than the nodes explain that were broken.</summary>
public sealed class DamageLimitTests
{
    private static readonly HashSet<int> Nobody = [], One = [1];

    private readonly DamageLimit _limit = new([1, 2, 3], TimeSpan.FromSeconds(20));

    [Test]
    public void WhatTheStepsExplainIsNoDamage()
    {
        var view = View([2, 3], new PartitionView("orders", 0, [1], false), new PartitionView("orders", 1, [1, 2], true));
        Assert.That(Look(0, view, One), Is.Null);
        Assert.That(Look(60, view, One), Is.Null);
    }

    [Test]
    public void ABrokerThatNobodyTookMayNotStayAway()
    {
        Assert.That(Look(0, View([2]), One), Is.Null);
        Assert.That(Look(19, View([2]), One), Is.Null, "it may be back soon");
        Assert.That(Look(21, View([2]), One), Does.Contain("broker 3 is away").And.Contain("for more than 20 s"));
    }

    [Test]
    public void TimeBeginsAnewWhenItWasBack()
    {
        Look(0, View([2]), One);
        Look(15, View([2, 3]), One);
        Assert.That(Look(30, View([2]), One), Is.Null);
        Assert.That(Look(51, View([2]), One), Is.Not.Null);
    }

    [Test]
    public void APartitionWithALiveBrokerMustGetALeader()
    {
        var view = View([2, 3], new PartitionView("orders", 4, [1, 2], false));
        Assert.That(Look(0, view, One), Is.Null);
        Assert.That(Look(21, view, One), Does.Contain("orders/4 has no leader, though one of its brokers is up"));
    }

    [Test]
    public void ALostConnectionEndsIt()
    {
        Assert.That(Look(0, null, Nobody), Is.Null);
        Assert.That(Look(21, null, Nobody), Does.Contain("no broker answers"));
    }

    private string? Look(double second, ClientView? view, IReadOnlySet<int> broken) => _limit.Look(TimeSpan.FromSeconds(second), view, broken);

    private static ClientView View(int[] brokers, params PartitionView[] partitions) => new(brokers.ToHashSet(), partitions);
}
