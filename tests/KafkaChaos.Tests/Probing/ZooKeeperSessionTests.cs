using System.Net;
using System.Net.Sockets;
using KafkaChaos.Clusters;
using KafkaChaos.Probing;
using KafkaChaos.Workloads;
using NUnit.Framework;
using org.apache.zookeeper;

namespace KafkaChaos.Tests.Probing;

internal sealed class ZooKeeperSessionTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    [Test]
    public async Task Ask_ManyCallersAtOnce_LosesNoConnection()
    {
        using var server = new FakeZooKeeper();
        await using var session = new ZooKeeperSession(server.Address, Timeout);

        await Task.WhenAll(Enumerable.Range(0, 200).Select(_ => session.AskAsync(client => client.existsAsync("/"))));

        Assert.That((server.Reads, server.Connections.Count), Is.EqualTo((200, 1)));
    }

    [Test]
    public async Task Ask_ConnectionIsLost_FailsThoseThatWaitButNotTheNext()
    {
        var queued = new TaskCompletionSource();
        using var server = new FakeZooKeeper();
        server.BeforeRead = async (path, connection) =>
        {
            await queued.Task;
            (path == "/fatal" ? connection : null)?.Dispose();
        };
        await using var session = new ZooKeeperSession(server.Address, Timeout);

        var first = session.AskAsync(client => client.existsAsync("/fatal"));
        var waiting = session.AskAsync(client => client.existsAsync("/"));
        queued.SetResult();

        Assert.That(() => first, Throws.TypeOf<KeeperException.ConnectionLossException>());
        Assert.That(() => waiting, Throws.TypeOf<KeeperException.ConnectionLossException>());
        Assert.That(await session.AskAsync(client => client.existsAsync("/")), Is.Not.Null);
    }

    // The client draws one of the two, so a single session would succeed by chance.
    [Test, Repeat(12)]
    public async Task Ask_OneOfTwoAddressesIsDown_IsAnsweredByTheOther()
    {
        using var down = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        down.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        using var server = new FakeZooKeeper { Znodes = { ["/kafka/controller"] = "" } };
        await using var session = new ZooKeeperSession($"{down.LocalEndPoint},{server.Address}/kafka", Timeout);

        await FindAsync(session, "/controller");
    }

    [Test]
    public async Task Ask_TwoAddressesFailInTurn_MovesToTheOtherAndSyncs()
    {
        using var first = new FakeZooKeeper { Znodes = { ["/first"] = "" } };
        using var second = new FakeZooKeeper { Znodes = { ["/second"] = "" }, IsDown = true };
        await using var session = new ZooKeeperSession($"{first.Address},{second.Address}", Timeout);
        await FindAsync(session, "/first");

        (first.IsDown, second.IsDown) = (true, false);
        first.HangUp();
        await FindAsync(session, "/second");

        Assert.That(second.Syncs > 0 || second.Connections.Last().LastZxidSeen > 0, "it sees no older state there");
    }

    [Test]
    public async Task Tree_ConnectionIsLostHalfWay_GoesOnWhereItWas()
    {
        using var server = new FakeZooKeeper { Znodes = { ["/trail"] = "" } };
        Enumerable.Range(0, 600).ToList().ForEach(number => server.Znodes[$"/trail/{number}"] = "");
        server.BeforeRead = (_, connection) =>
        {
            (server.Reads == 701 ? connection : null)?.Dispose();
            return Task.CompletedTask;
        };
        await using var session = new ZooKeeperSession(server.Address, Timeout);

        var tree = await new ServerZnodes("a", session, Timeout).ReadAsync(null, CancellationToken.None);

        // The root takes one read, and every other znode two. One znode is read again.
        Assert.That(tree.Keys, Is.EquivalentTo(server.Znodes.Keys));
        Assert.That((server.Reads, server.Connections.Count), Is.EqualTo((1 + (2 * 601) + 2, 2)));
    }

    private static Task FindAsync(ZooKeeperSession session, string path) => Wait.UntilAsync(
        path,
        Timeout,
        async _ => new Look(await session.AskAsync(client => client.existsAsync(path)) is not null, "no such znode"),
        CancellationToken.None);
}
