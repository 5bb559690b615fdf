using System.Net;
using System.Net.Sockets;
using System.Text;

namespace KafkaChaos.Tests.Clusters;

/// <summary>A server on the loopback interface that has what a test gave it, as Apache's has releases.</summary>
internal sealed class ApacheServer : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public ApacheServer()
    {
        _listener.Start();
        _ = ServeAsync();
    }

    /// <summary>What it serves, by path.</summary>
    public Dictionary<string, byte[]> Files { get; } = [];

    /// <summary>Of each longer file it sends only as much, and hangs up.</summary>
    public int CutOffAfter { get; set; } = int.MaxValue;

    /// <summary>It answers the next requests with these, such as <c>503 Busy</c>.</summary>
    public Queue<string> Refusals { get; } = [];

    public string Address => $"http://{_listener.LocalEndpoint}";

    public void Dispose() => _listener.Dispose();

    private async Task ServeAsync()
    {
        try
        {
            while (true)
            {
                using var client = await _listener.AcceptTcpClientAsync();
                await AnswerAsync(client.GetStream());
            }
        }
        // The test has ended.
        catch (Exception ended) when (ended is SocketException or ObjectDisposedException)
        {
        }
    }

    private async Task AnswerAsync(NetworkStream stream)
    {
        using var reader = new StreamReader(stream, leaveOpen: true);
        var path = (await reader.ReadLineAsync())!.Split(' ')[1].TrimStart('/');
        while (await reader.ReadLineAsync() is { Length: > 0 })
        {
        }

        if (Refusals.TryDequeue(out var status))
        {
            await stream.WriteAsync(Encoding.ASCII.GetBytes($"HTTP/1.1 {status}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"));
            return;
        }

        var found = Files.TryGetValue(path, out var file);
        file ??= [];
        await stream.WriteAsync(Encoding.ASCII.GetBytes($"HTTP/1.1 {(found ? "200 OK" : "404 Not Found")}\r\nContent-Length: {file.Length}\r\nConnection: close\r\n\r\n"));
        await stream.WriteAsync(file.AsMemory(0, Math.Min(file.Length, CutOffAfter)));
    }
}
