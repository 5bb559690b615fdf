using KafkaChaos.Clusters;
using KafkaChaos.Probing;
using KafkaChaos.Tests.Nemeses;
using KafkaChaos.Tests.Probing;
using NUnit.Framework;
using org.apache.zookeeper;

namespace KafkaChaos.Tests.Packages;

/// <summary>The rules for using ZooKeeperNetEx: no log file, and one request at a time.</summary>
internal sealed class ZooKeeperPackageTests
{
    [Test]
    public async Task Session_BeforeItsFirstRequest_TurnsTheLogFileOff()
    {
        using var znodes = new PaperZnodes();
        var serving = znodes.ServeAsync();
        await using (var session = new ZooKeeperSession(znodes.Connect, TimeSpan.FromSeconds(10)))
        {
            await session.AskAsync(client =>
            {
                Assert.That(ZooKeeper.LogToFile, Is.False);
                return client.existsAsync("/controller");
            });
        }

        await serving;
    }

    // All other tests rely on the fake server to notice this.
    [Test]
    public async Task FakeServer_WithTwoRequestsInFlight_FailsTheTest()
    {
        var server = new FakeZooKeeper();
        server.BeforeRead = (path, connection) => Wait.UntilAsync(
            "the second request",
            FakeConnection.Patience,
            _ => Task.FromResult(new Look(path == "/second" || connection.HasUnreadRequest, "only the first has come")),
            CancellationToken.None);
        await using (var session = new ZooKeeperSession(server.Address, FakeConnection.Patience))
        {
            Task both = session.AskAsync(client => Task.WhenAll(client.existsAsync("/first"), client.existsAsync("/second")));

            // The client may drop its connection at the two answers.
            await both.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        Assert.That(server.Dispose, Throws.TypeOf<AssertionException>().With.Message.Contains("Two requests overlapped"));
    }

    [Test]
    public void Clients_AreCreatedOnlyWhereTheLogFileIsTurnedOff()
    {
        var files = Repository.SourcesBelow(Path.Combine(Repository.Root, "harness"))
            .Where(file => File.ReadAllText(file).Contains("new ZooKeeper(", StringComparison.Ordinal));

        Assert.That(files.Select(Path.GetFileName), Is.EqualTo(["ZooKeeperClients.cs"]));
    }
}
