using System.Text.Json;
using System.Threading.Channels;

namespace KafkaChaos.Clusters;

/// <summary>One connection within a <see cref="ChannelLink"/>.</summary>
internal sealed class LinkChannel(ChannelLink link, int id) : IRelayEnd
{
    private const int FramesUnderWay = 32;
    private const int FramesPerCredit = 8;

    private readonly Channel<byte[]> _incoming = Channel.CreateUnbounded<byte[]>();

    // Neither is disposed, because frames may still arrive, and both hold only memory.
    private readonly SemaphoreSlim _credit = new(FramesUnderWay);
    private readonly CancellationTokenSource _closed = new();
    private long _framesRead;

    /// <summary>Is canceled when either end has closed it, or the link is gone.</summary>
    public CancellationToken Closed => _closed.Token;

    public async ValueTask<ReadOnlyMemory<byte>> ReadAsync()
    {
        if (!await _incoming.Reader.WaitToReadAsync() || !_incoming.Reader.TryRead(out var payload))
        {
            return default;
        }

        if (++_framesRead % FramesPerCredit == 0)
        {
            link.Send(LinkFrame.Credit, id);
        }

        return payload;
    }

    public async ValueTask WriteAsync(ReadOnlyMemory<byte> bytes)
    {
        for (var start = 0; start < bytes.Length; start += ChannelLink.MaxPayload)
        {
            try
            {
                await _credit.WaitAsync(Closed);
            }
            catch (OperationCanceledException)
            {
                throw Broken();
            }

            link.Send(LinkFrame.Data, id, bytes.Span.Slice(start, Math.Min(ChannelLink.MaxPayload, bytes.Length - start)));
        }
    }

    /// <summary>Writes a value as one line of JSON. The line ends with a frame, so other bytes may follow it.</summary>
    public ValueTask WriteMessageAsync<T>(T message) =>
        WriteAsync((byte[])[.. JsonSerializer.SerializeToUtf8Bytes(message), (byte)'\n']);

    /// <exception cref="IOException">The channel ended before the message did.</exception>
    public async Task<T> ReadMessageAsync<T>()
    {
        using var line = new MemoryStream();
        while (await ReadAsync() is { IsEmpty: false } bytes)
        {
            line.Write(bytes.Span);
            if (bytes.Span[^1] == '\n')
            {
                return JsonSerializer.Deserialize<T>(line.ToArray())!;
            }
        }

        throw Broken();
    }

    public void EndWriting() => link.Send(LinkFrame.EndOfWriting, id);

    public void Reset() => Dispose();

    /// <summary>Without <see cref="EndWriting"/> before it, the other end sees a reset after the last bytes.</summary>
    public void Dispose()
    {
        link.Close(id);
        Receive(LinkFrame.Close, []);
    }

    public void Receive(LinkFrame kind, byte[] payload)
    {
        switch (kind)
        {
            case LinkFrame.Data:
                _incoming.Writer.TryWrite(payload);
                break;
            case LinkFrame.Credit:
                _credit.Release(FramesPerCredit);
                break;
            case LinkFrame.EndOfWriting:
                _incoming.Writer.TryComplete();
                break;
            default:
                _incoming.Writer.TryComplete(Broken());
                _ = _closed.CancelAsync();
                break;
        }
    }

    private static IOException Broken() => new("The connection between the user's machine and Docker's was closed.");
}
