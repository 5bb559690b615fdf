using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

public sealed class ZoneTrafficTests
{
    // One broker is as likely to lead as another; two zones have two and one of the three copies, in one site or in two.
    [TestCase("six-servers-in-a-and-b", 4 / 3.0, 8 / 9.0)]
    [TestCase("six-servers-in-a-and-c", 4 / 3.0, 8 / 9.0)]
    [TestCase("six-servers-in-a-c-and-d", 2, 4 / 3.0)]
    [TestCase("a-replica-in-each-site", 1, 1)]
    public void WhatGoesBetweenZonesIsAShareOfWhatProducersWrite(string layout, double copies, double clients)
    {
        var traffic = Of($"{layout}.yaml");
        Assert.That((traffic.Copies, traffic.Clients), Is.EqualTo((copies, clients)).Using<double>((one, other) => Math.Abs(one - other) < 1e-9));
    }

    [Test]
    public void AShareIsToldInGigabytesADay() => Assert.That(ZoneTraffic.PerDay(0.5, 20_000_000), Is.EqualTo(864));

    [Test]
    public void WithoutRacksACopyMayBeAnywhere()
    {
        var spread = Layout("racks: true");
        var free = Layout("racks: false");
        Assert.That(ZoneTraffic.Of(spread)!.Copies, Is.EqualTo(1), "the other copy is in the other zone");
        Assert.That(ZoneTraffic.Of(free)!.Copies, Is.EqualTo(0.6).Within(0.1), "three of the five other brokers are");
    }

    private static KafkaChaos.Model.Topology Layout(string racks) => ScenarioReader.ReadOwnTopology(
        $"zones: {{ a: {{ zookeeper: 1, kafka: 3 }}, c: {{ kafka: 3 }} }}\nzookeeper: {{ version: 3.9.4 }}\nkafka: {{ version: 3.9.2, metadata: zookeeper, {racks} }}\ntopics: {{ orders: {{ partitions: 6, replication: 2, min.insync.replicas: 1 }} }}\n", "own.yaml").Topology!;

    private static ZoneTraffic Of(string file) => ZoneTraffic.Of(ScenarioReader.ReadTopology(Path.Combine(Repository.Root, "scenarios", "topologies", file)).Topology!)!;
}
