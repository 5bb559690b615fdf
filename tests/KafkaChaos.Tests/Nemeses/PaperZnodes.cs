using System.Text;
using KafkaChaos.Tests.Probing;

namespace KafkaChaos.Tests.Nemeses;

/// <summary>Znodes that no ensemble keeps, for one session.</summary>
internal sealed class PaperZnodes : IDisposable
{
    private const int Delete = 2;
    private const int Exists = 3;
    private const int GetData = 4;
    private const int SetData = 5;
    private const int NoNode = -101;

    private readonly FakeServer _server = new();

    /// <summary>Path and content.</summary>
    public Dictionary<string, string> Content { get; } = [];

    public string Connect => _server.ConnectString;

    /// <summary>Answers a session until it ends.</summary>
    public async Task ServeAsync()
    {
        using var session = await _server.AcceptAsync();
        await session.GrantAsync(1, 10_000, new byte[16]);
        while (true)
        {
            var (xid, operation, request) = await session.RequestAsync();
            if (operation is not (Delete or Exists or GetData or SetData))
            {
                await session.ReplyAsync(xid);
                if (operation < 0)
                {
                    return;
                }

                continue;
            }

            var path = request.ReadString()!;
            if (!Content.TryGetValue(path, out var text))
            {
                await session.ReplyAsync(xid, error: NoNode);
            }
            else if (operation == Delete)
            {
                Content.Remove(path);
                await session.ReplyAsync(xid);
            }
            else
            {
                if (operation == SetData)
                {
                    Content[path] = Encoding.UTF8.GetString(request.ReadBuffer()!);
                }

                await session.ReplyAsync(xid, content: to =>
                {
                    if (operation == GetData)
                    {
                        to.WriteBuffer(Encoding.UTF8.GetBytes(text));
                    }

                    FakeConnection.WriteStat(to, 1);
                });
            }
        }
    }

    public void Dispose() => _server.Dispose();
}
