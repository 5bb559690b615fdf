using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace KafkaChaos.Tests.Probing;

/// <summary>A server for any number of sessions, which answers reads and keeps watches.</summary>
internal sealed class FakeZooKeeper : IDisposable
{
    private const int Exists = 3;
    private const int GetData = 4;
    private const int Sync = 9;
    private const int GetChildren = 12;
    private const int NoNode = -101;
    private const int DataChanged = 3;

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentDictionary<(FakeConnection, string Path), bool> _watches = new();
    private long _zxid = 1;
    private int _reads;

    public FakeZooKeeper()
    {
        _listener.Start();
        Address = _listener.LocalEndpoint.ToString()!;
        _ = Task.Run(AcceptAsync);
    }

    public string Address { get; }

    public ConcurrentDictionary<string, string> Znodes { get; } = new();

    /// <summary>All that ever asked for a session.</summary>
    public ConcurrentQueue<FakeConnection> Connections { get; } = new();

    public int Reads => _reads;

    /// <summary>Gets the path and the connection before each read is answered.</summary>
    public Func<string, FakeConnection, Task> BeforeRead { get; set; } = (_, _) => Task.CompletedTask;

    /// <summary>Whether it hangs up on every new connection.</summary>
    public bool IsDown { get; set; }

    public int Syncs { get; private set; }

    public bool ExpiresSessions { get; set; }

    /// <param name="data">Null deletes the znode.</param>
    public async Task WriteAsync(string path, string? data)
    {
        _zxid++;
        Znodes.TryRemove(path, out _);
        if (data is not null)
        {
            Znodes[path] = data;
        }

        foreach (var connection in Connections.Where(connection => _watches.TryRemove((connection, path), out _)))
        {
            await connection.NotifyAsync(DataChanged, path);
        }
    }

    public void HangUp()
    {
        _watches.Clear();
        Connections.ToList().ForEach(connection => connection.Dispose());
    }

    public void Dispose()
    {
        _listener.Dispose();
        HangUp();
        FakeConnection.AssertNoOverlap(Connections);
    }

    // Both loops end with the exception of a closed socket.
    private async Task AcceptAsync()
    {
        while (true)
        {
            _ = ServeAsync(await _listener.AcceptTcpClientAsync());
        }
    }

    private async Task ServeAsync(TcpClient accepted)
    {
        using var client = accepted;
        if (IsDown)
        {
            return;
        }

        client.NoDelay = true;
        var word = new byte[4];
        await client.Client.ReceiveAsync(word, SocketFlags.Peek);
        if (word.AsSpan().SequenceEqual("srvr"u8))
        {
            await client.GetStream().ReadExactlyAsync(word);
            await client.GetStream().WriteAsync("Mode: follower\n"u8.ToArray());
            return;
        }

        var connection = await FakeConnection.OpenAsync(client);
        Connections.Enqueue(connection);
        await connection.GrantAsync(Connections.Count, ExpiresSessions && connection.SessionId != 0 ? 0 : 20_000, new byte[16]);
        while (true)
        {
            var (xid, operation, request) = await connection.RequestAsync();
            Syncs += operation == Sync ? 1 : 0;
            await (operation is Exists or GetData or GetChildren
                ? AnswerAsync(connection, xid, operation, request)
                : connection.ReplyAsync(xid, _zxid, content: answer => answer.WriteString("/")));
        }
    }

    private async Task AnswerAsync(FakeConnection connection, int xid, int operation, JuteReader request)
    {
        var path = request.ReadString()!;
        Interlocked.Increment(ref _reads);
        await BeforeRead(path, connection);
        var isThere = Znodes.TryGetValue(path, out var data) || path == "/";
        if (request.ReadBool() && (isThere || operation == Exists))
        {
            _watches[(connection, path)] = true;
        }

        await connection.ReplyAsync(xid, _zxid, isThere ? 0 : NoNode, isThere ? Write : null);

        void Write(JuteWriter answer)
        {
            if (operation == GetData)
            {
                answer.WriteBuffer(Encoding.UTF8.GetBytes(data ?? ""));
            }
            else if (operation == GetChildren)
            {
                var children = Znodes.Select(znode => znode.Key).Where(child => Path.GetDirectoryName(child) == path).ToList();
                answer.WriteInt(children.Count);
                children.ForEach(child => answer.WriteString(Path.GetFileName(child)));
            }

            FakeConnection.WriteStat(answer, 1);
        }
    }
}
