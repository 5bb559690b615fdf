using System.Buffers.Binary;
using System.Net.Sockets;
using NUnit.Framework;

namespace KafkaChaos.Tests.Probing;

/// <summary>The server's end of one connection: reads the client's frames and answers what a test says.</summary>
/// <remarks>
/// ZooKeeperNetEx drops its connection by chance if two requests overlap. So this notes each overlap, and its server
/// then fails the test.
/// </remarks>
internal sealed class FakeConnection : IDisposable
{
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    private const int Exists = 3;
    private const int GetData = 4;
    private const int Ping = 11;
    private const int CloseSession = -11;

    // A request begins with its length, its number and its operation.
    private const int HeaderBytes = 3 * sizeof(int);

    private readonly TcpClient client;
    private bool isWatchedRead;
    private bool hasOverlap;

    private FakeConnection(TcpClient client, long lastZxidSeen, long sessionId)
    {
        this.client = client;
        LastZxidSeen = lastZxidSeen;
        SessionId = sessionId;
    }

    public long LastZxidSeen { get; }

    public long SessionId { get; }

    /// <summary>Whether a further request has arrived. The client sends pings and its goodbye at any time.</summary>
    public bool HasUnreadRequest
    {
        get
        {
            var header = new byte[HeaderBytes];
            return client.Available >= HeaderBytes
                && client.Client.Receive(header, SocketFlags.Peek) == HeaderBytes
                && BinaryPrimitives.ReadInt32BigEndian(header.AsSpan(^sizeof(int))) is not (Ping or CloseSession);
        }
    }

    public static async Task<FakeConnection> OpenAsync(TcpClient client)
    {
        var request = new JuteReader(await ReadFrameAsync(client));
        var (_, lastZxidSeen, _, sessionId) = (request.ReadInt(), request.ReadLong(), request.ReadInt(), request.ReadLong());
        return new FakeConnection(client, lastZxidSeen, sessionId);
    }

    public static void AssertNoOverlap(IEnumerable<FakeConnection> connections) => Assert.That(
        connections.Count(connection => connection.hasOverlap),
        Is.Zero,
        "Two requests overlapped. Await each answer of ZooKeeper before the next request.");

    /// <summary>Grants a session; a timeout of 0 says that it has expired.</summary>
    public Task GrantAsync(long sessionId, int timeoutMs, byte[] password)
    {
        var writer = new JuteWriter();
        writer.WriteInt(0);
        writer.WriteInt(timeoutMs);
        writer.WriteLong(sessionId);
        writer.WriteBuffer(password);
        writer.WriteBool(false);
        return WriteAsync(writer);
    }

    /// <summary>The next request that is not a ping: its number, its operation and what follows.</summary>
    public async Task<(int Xid, int Operation, JuteReader Content)> RequestAsync()
    {
        while (true)
        {
            var frame = await ReadFrameAsync(client);
            var content = new JuteReader(frame);
            var (xid, operation) = (content.ReadInt(), content.ReadInt());
            if (operation != Ping)
            {
                isWatchedRead = operation is Exists or GetData && frame[^1] == 1;
                return (xid, operation, content);
            }
        }
    }

    public Task ReplyAsync(int xid, long zxid = 0, int error = 0, Action<JuteWriter>? content = null)
    {
        // Only WatchConnection sets watches. It doesn't use the package, and sends its reads in batches.
        hasOverlap |= xid >= 0 && !isWatchedRead && HasUnreadRequest;
        var writer = new JuteWriter();
        writer.WriteInt(xid);
        writer.WriteLong(zxid);
        writer.WriteInt(error);
        content?.Invoke(writer);
        return WriteAsync(writer);
    }

    public Task NotifyAsync(int type, string path) => ReplyAsync(-1, -1, 0, to =>
    {
        to.WriteInt(type);
        to.WriteInt(3);
        to.WriteString(path);
    });

    /// <summary>A znode's Stat in which every number is the version.</summary>
    public static void WriteStat(JuteWriter to, int version)
    {
        for (var field = 0; field < 4; field++)
        {
            to.WriteLong(version);
        }

        to.WriteInt(version);
        to.WriteInt(version);
        to.WriteInt(version);
        to.WriteLong(version);
        to.WriteInt(version);
        to.WriteInt(version);
        to.WriteLong(version);
    }

    public void Dispose() => client.Dispose();

    private static async Task<byte[]> ReadFrameAsync(TcpClient client)
    {
        using var timeout = new CancellationTokenSource(Patience);
        var length = new byte[sizeof(int)];
        await client.GetStream().ReadExactlyAsync(length, timeout.Token);
        var frame = new byte[BinaryPrimitives.ReadInt32BigEndian(length)];
        await client.GetStream().ReadExactlyAsync(frame, timeout.Token);
        return frame;
    }

    private Task WriteAsync(JuteWriter writer) => client.GetStream().WriteAsync(writer.ToFrame()).AsTask();
}
