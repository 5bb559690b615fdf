using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;

namespace KafkaChaos.Agents;

/// <summary>Lets one port serve Kafka's clients with and without SASL, for which a broker needs two listeners.</summary>
/// <remarks>All clients may first ask for the broker's API versions. The next request shows whether one authenticates.</remarks>
/// <param name="readClient">Returns the client's next bytes, or none at their end.</param>
/// <param name="writeClient">Sends bytes to it.</param>
internal sealed class SaslSwitch(
    Func<ValueTask<ReadOnlyMemory<byte>>> readClient, Func<ReadOnlyMemory<byte>, ValueTask> writeClient)
{
    private const short SaslHandshake = 17;
    private const short ApiVersions = 18;
    private const int MaxApiVersionsBytes = 16 * 1024;

    private byte[] _unsent = [];

    public static SaslSwitch Of(Stream client)
    {
        var buffer = new byte[MaxApiVersionsBytes];
        return new(async () => buffer.AsMemory(0, await client.ReadAsync(buffer)), bytes => client.WriteAsync(bytes));
    }

    /// <param name="server">A new connection to a plaintext listener. It is closed unless it is returned.</param>
    /// <param name="portOffset">How far above its port the listener with SASL is.</param>
    /// <returns>The connection to the right listener, which has got all that was read; null if a peer has hung up.</returns>
    public async Task<TcpClient?> ChooseAsync(TcpClient server, int portOffset)
    {
        try
        {
            if (await RelayApiVersionsAsync(server.GetStream()) == SaslHandshake)
            {
                var plaintext = (IPEndPoint)server.Client.RemoteEndPoint!;
                server.Dispose();
                server = new() { NoDelay = true };
                await server.ConnectAsync(plaintext.Address, plaintext.Port + portOffset);
            }

            await server.GetStream().WriteAsync(_unsent);
            return server;
        }
        catch (Exception gone) when (gone is IOException or SocketException or InvalidOperationException)
        {
            server.Dispose();
            return null;
        }
    }

    /// <returns>The API key of the first other request.</returns>
    private async Task<short> RelayApiVersionsAsync(NetworkStream server)
    {
        while (true)
        {
            await FillAsync(sizeof(int) + sizeof(short));
            var size = BinaryPrimitives.ReadInt32BigEndian(_unsent);
            var api = BinaryPrimitives.ReadInt16BigEndian(_unsent.AsSpan(sizeof(int)));
            if (api != ApiVersions || size is < 0 or > MaxApiVersionsBytes)
            {
                return api;
            }

            var length = sizeof(int) + size;
            await FillAsync(length);
            await server.WriteAsync(_unsent.AsMemory(0, length));
            _unsent = _unsent[length..];

            var response = new byte[sizeof(int)];
            await server.ReadExactlyAsync(response);
            Array.Resize(ref response, sizeof(int) + BinaryPrimitives.ReadInt32BigEndian(response));
            await server.ReadExactlyAsync(response.AsMemory(sizeof(int)));
            await writeClient(response);
        }
    }

    private async Task FillAsync(int length)
    {
        while (_unsent.Length < length)
        {
            var bytes = await readClient();
            _unsent = bytes.IsEmpty ? throw new EndOfStreamException() : [.. _unsent, .. bytes.Span];
        }
    }
}
