using NUnit.Framework;
using org.apache.zookeeper.session;

namespace KafkaChaos.StandInTests;

public sealed class ServerRingTests
{
    [TestCase("a,b", false, 1)]
    [TestCase("a,b,a", false, 1)]
    [TestCase("a,b,c", false, 2)]
    [TestCase("a,b", true, 2)]
    public async Task Next_UntilOneIsReached_SkipsEveryOtherServer(string servers, bool isReached, int tried)
    {
        var ring = new ServerRing(ConnectString.Parse(servers).Servers);
        if (isReached)
        {
            ring.Reached();
        }

        HashSet<Server> both = [await ring.NextAsync(CancellationToken.None), await ring.NextAsync(CancellationToken.None)];

        Assert.That(both, Has.Count.EqualTo(tried));
    }
}
