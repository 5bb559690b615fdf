using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Threading.Channels;

namespace KafkaChaos.Clusters;

/// <summary>What a frame of a <see cref="ChannelLink"/> says about its channel.</summary>
internal enum LinkFrame : byte
{
    Open,
    Data,

    /// <summary>The reader has taken some frames, so the writer may send as many more.</summary>
    Credit,
    EndOfWriting,
    Close,
}

/// <summary>Carries many connections over one pair of streams, such as a container's standard input and output.</summary>
/// <remarks>A frame has its kind (1 byte), its channel (4), the length of its payload (4), and that payload.</remarks>
/// <param name="isFirst">True at one end and false at the other, so that their channels get different ids.</param>
internal sealed class ChannelLink(bool isFirst)
{
    public const int MaxPayload = 64 * 1024;

    private const int HeaderBytes = 9;
    private const int LengthOffset = 5;

    // Each channel limits what it has under way, so this queue is bounded, too.
    private readonly Channel<byte[]> _outgoing = Channel.CreateUnbounded<byte[]>(new() { SingleReader = true });
    private readonly ConcurrentDictionary<int, LinkChannel> _channels = [];
    private int _lastId = isFirst ? 1 : 2;
    private volatile bool _isBroken;

    /// <summary>Carries frames until the other end is gone, and then breaks off all channels.</summary>
    /// <param name="input">From the other end.</param>
    /// <param name="writeAsync">To the other end.</param>
    /// <param name="accept">Gets each channel that the other end opens.</param>
    public async Task RunAsync(Stream input, Func<byte[], Task> writeAsync, Func<LinkChannel, Task> accept)
    {
        var ended = await Task.WhenAny(Task.Run(() => ReadAsync(input, accept)), Task.Run(() => WriteAsync(writeAsync)));
        await ended.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _isBroken = true;
        _outgoing.Writer.TryComplete();
        foreach (var channel in _channels.Values)
        {
            channel.Receive(LinkFrame.Close, []);
        }
    }

    public LinkChannel Open()
    {
        var id = Interlocked.Add(ref _lastId, 2);
        var channel = _channels[id] = new LinkChannel(this, id);
        Send(LinkFrame.Open, id);
        if (_isBroken)
        {
            channel.Receive(LinkFrame.Close, []);
        }

        return channel;
    }

    /// <summary>Carries a client's connection over a new channel, and closes the client when it has ended.</summary>
    /// <param name="client">Has connected at this end.</param>
    /// <param name="destination">The first message, which tells the other end where the connection goes.</param>
    public async Task RelayAsync<T>(IRelayEnd client, T destination)
    {
        using (client)
        {
            var channel = Open();
            await channel.WriteMessageAsync(destination);
            await Relay.JoinAsync(client, channel);
        }
    }

    public void Send(LinkFrame kind, int channel, ReadOnlySpan<byte> payload = default)
    {
        var frame = GC.AllocateUninitializedArray<byte>(HeaderBytes + payload.Length);
        frame[0] = (byte)kind;
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(1), channel);
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(LengthOffset), payload.Length);
        payload.CopyTo(frame.AsSpan(HeaderBytes));
        _outgoing.Writer.TryWrite(frame);
    }

    public void Close(int channel)
    {
        if (_channels.TryRemove(channel, out _))
        {
            Send(LinkFrame.Close, channel);
        }
    }

    private async Task WriteAsync(Func<byte[], Task> writeAsync)
    {
        await foreach (var frame in _outgoing.Reader.ReadAllAsync())
        {
            await writeAsync(frame);
        }
    }

    // This loop never waits for a channel's reader, so an unresponsive broker holds up only its own connections.
    private async Task ReadAsync(Stream input, Func<LinkChannel, Task> accept)
    {
        var header = new byte[HeaderBytes];
        while (true)
        {
            await input.ReadExactlyAsync(header);
            var kind = (LinkFrame)header[0];
            var id = BinaryPrimitives.ReadInt32BigEndian(header.AsSpan(1));
            var length = BinaryPrimitives.ReadInt32BigEndian(header.AsSpan(LengthOffset));
            if (!Enum.IsDefined(kind) || length is < 0 or > MaxPayload)
            {
                throw new InvalidDataException("The other end of the link wrote something that is no frame.");
            }

            var payload = GC.AllocateUninitializedArray<byte>(length);
            await input.ReadExactlyAsync(payload);
            if (kind == LinkFrame.Open)
            {
                var opened = _channels[id] = new LinkChannel(this, id);
                _ = Task.Run(() => accept(opened));
            }
            else
            {
                _channels.GetValueOrDefault(id)?.Receive(kind, payload);
            }
        }
    }
}
