using KafkaChaos.Planning;
using NUnit.Framework;

namespace KafkaChaos.Tests.Importing;

/// <summary>A run of an imported ensemble has the tick of the team's servers.</summary>
internal sealed class TickTimeTests
{
    private const string Members = """
        dataDir=/var/lib/zookeeper
        initLimit=10
        syncLimit=5
        server.1=zk1:2888:3888
        server.2=zk2:2888:3888
        server.3=zk3:2888:3888

        """;

    [TestCase("", ExpectedResult = 3000)]
    [TestCase("tickTime=1500", ExpectedResult = 1500)]
    public double Tick_OfARun_IsThatOfTheFileOrElseZooKeepersOwn(string line)
    {
        var topology = Imported.Of(Imported.OnlySites, ("zoo.cfg", Members + line)).Topology;

        return ClusterSettings.Of(topology with { Exists = false }).Tick.TotalMilliseconds;
    }
}
