using System.Net;
using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

public sealed class SubnetChoiceTests
{
    [Test]
    public void Routes_OfAllTables_AreReadWithoutTheirExceptions()
    {
        const string Tables = """
            Id 52:
              +-- 0.0.0.0/4 2 0 2
                 |-- 10.0.0.0
                    /9 universe BLACKHOLE
                    /8 link UNICAST
                 |-- 10.9.0.0
                    /16 universe THROW
            Main:
              |-- 172.20.0.0
                 /14 link UNICAST
            Local:
              |-- 192.0.2.1
                 /32 host LOCAL
            """;

        Assert.That(
            MachineRoute.Parse(Tables.Split('\n')),
            Is.EqualTo([Route("10.0.0.0/9", "52"), Route("10.0.0.0/8", "52"), Route("172.20.0.0/14"), Route("192.0.2.1/32")]));
    }

    [TestCase("0.0.0.0/0", "main", "10.128.0.0/9")]
    [TestCase("10.128.0.0/10", "main", "10.192.0.0/10")]
    [TestCase("10.0.0.0/8", "main", "172.16.0.0/12")]
    [TestCase("10.0.0.0/8", "52", "172.16.0.0/12")]
    public void Candidates_BesideARoute_BeginOutsideOfIt(string destination, string table, string free)
    {
        var first = SubnetChoice.Of(null, [Route(destination, table)]).Candidates().Take(100);

        Assert.That(first.Select(subnet => IPNetwork.Parse(free).Contains(subnet.BaseAddress)), Has.Exactly(100).True);
    }

    [Test]
    public void Candidates_OfANamedRange_HaveClaimedOnesLastAndOccupiedOnesNever()
    {
        var choice = SubnetChoice.Of("10.1.0.0/22", [Route("10.1.0.0/23"), Route("10.1.0.7/32"), Route("10.1.2.0/24")]);

        Assert.That(choice.Candidates().Select(subnet => $"{subnet}"), Is.EqualTo(["10.1.3.0/24", "10.1.1.0/24"]));
    }

    [Test]
    public void Candidates_BesideFences_HaveTheirSubnetsLastUnlessTheyAreInUse()
    {
        string[] mainTable =
        [
            "Iface\tDestination", "kc-0000000a-out\t0000010A", "kc-0000000b-out\t0001010A", "kc-0000000b\t0001010A", "vpn0\t0002010A",
        ];
        var routes = MachineRoute.MarkFences([Route("10.1.0.0/24"), Route("10.1.1.0/24"), Route("10.1.2.0/23")], mainTable);

        var candidates = SubnetChoice.Of("10.1.0.0/22", routes).Candidates().Select(subnet => $"{subnet}").ToList();

        Assert.That(candidates, Is.EquivalentTo(["10.1.2.0/24", "10.1.3.0/24", "10.1.0.0/24"]));
        Assert.That(candidates[^1], Is.EqualTo("10.1.0.0/24"));
    }

    [Test]
    public void Candidates_BelowARouteThatWins_AreOneForEachRangeAndTheRouteIsNamed()
    {
        var choice = SubnetChoice.Of(null, [Route("0.0.0.0/0", "52")]);
        var tried = new List<byte>();
        foreach (var subnet in choice.Candidates())
        {
            tried.Add(subnet.BaseAddress.GetAddressBytes()[0]);
            choice.Exclude(subnet, choice.FindDetour(subnet)!);
        }

        Assert.That(tried, Is.EqualTo([10, 172, 192]));
        Assert.That(choice.NoneIsFree("run", []).Seen, Does.StartWith("the route to 0.0.0.0/0 in table 52 takes"));
    }

    [Test]
    public void Range_ThatIsOccupied_NamesItsRoute()
    {
        var choice = SubnetChoice.Of("10.1.2.0/24", [Route("10.1.2.1/32"), Route("10.1.2.0/24")]);

        Assert.That(choice.Candidates(), Is.Empty);
        Assert.That(choice.NoneIsFree("run", []).Seen, Does.EndWith("the route to 10.1.2.0/24 in table main"));
    }

    [Test]
    public void Range_ThatHoldsNoSubnetForNodes_IsRefused(
        [Values("10.1.2.0", "10.1.2.0/25", "10.0.0.0/7", "fd00::/16", "127.0.0.0/16", "224.0.0.0/16", "free")] string named) =>
        Assert.That(Assert.Throws<EnvironmentException>(() => SubnetChoice.Of(named, []))!.Where, Does.Contain(SubnetChoice.Variable));

    private static MachineRoute Route(string destination, string table = "main") => new(IPNetwork.Parse(destination), table);
}
