using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>What iptables is told and tells of a container that is cut off.</summary>
public sealed class ContainerNetworkTests
{
    [Test]
    public void AllPacketsAreDroppedButThoseOfTheSpared() => Assert.That(ContainerNetwork.Rules(["172.18.0.3", "", null]), Is.EqualTo("""
        *filter
        :kafkachaos - [0:0]
        -A kafkachaos -s 172.18.0.3 -j RETURN
        -A kafkachaos -d 172.18.0.3 -j RETURN
        -A kafkachaos -j DROP
        -I INPUT ! -i lo -j kafkachaos
        -I OUTPUT ! -o lo -j kafkachaos
        COMMIT

        """));

    [Test]
    public void DroppedPacketsAreCounted()
    {
        var (rules, dropped) = ContainerNetwork.Read("""
            :kafkachaos - [0:0]
            [12:720] -A INPUT ! -i lo -j kafkachaos
            [5:300] -A kafkachaos -s 172.18.0.3/32 -j RETURN
            [7:420] -A kafkachaos -j DROP
            [2:160] -A kafkachaos -j DROP

            """);
        Assert.That((rules.Count, dropped), Is.EqualTo((5, 9L)), "of both versions of IP");
        Assert.That(ContainerNetwork.Read("").Rules, Is.Empty);
    }
}
