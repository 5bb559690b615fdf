using System.Net.Sockets;

namespace KafkaChaos.Clusters;

/// <summary>A TCP connection as one end of a <see cref="Relay"/>.</summary>
internal sealed class SocketEnd(Socket socket) : IRelayEnd
{
    private readonly byte[] _buffer = new byte[ChannelLink.MaxPayload];

    public async ValueTask<ReadOnlyMemory<byte>> ReadAsync() =>
        _buffer.AsMemory(0, await socket.ReceiveAsync(_buffer.AsMemory()));

    public async ValueTask WriteAsync(ReadOnlyMemory<byte> bytes) => await socket.SendAsync(bytes);

    public void EndWriting() => socket.Shutdown(SocketShutdown.Send);

    public void Reset() => socket.Close(timeout: 0);

    public void Dispose() => socket.Dispose();
}
