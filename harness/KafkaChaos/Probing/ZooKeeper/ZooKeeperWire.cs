using System.Buffers.Binary;
using System.Text;
using KafkaChaos.Histories;

namespace KafkaChaos.Probing;

/// <summary>A session as a server granted it.</summary>
/// <param name="Id">Zero asks for a new one.</param>
/// <param name="Password">Lets another connection resume it.</param>
/// <param name="Timeout">Zero if the session has expired.</param>
internal sealed record SessionGrant(long Id, byte[] Password, TimeSpan Timeout)
{
    public static SessionGrant None { get; } = new(0, new byte[16], TimeSpan.Zero);
}

/// <summary>The few parts of ZooKeeper's protocol that are needed for what ZooKeeperNetEx can't do.</summary>
internal static class ZooKeeperWire
{
    public const int Create = 1;
    public const int Exists = 3;
    public const int GetData = 4;
    public const int SetData = 5;
    public const int GetAcl = 6;
    public const int Sync = 9;
    public const int Auth = 100;
    public const int SetWatches = 101;
    public const int CloseSession = -11;

    /// <summary>What a notification has in place of a request's number.</summary>
    public const int Notification = -1;

    public const int NoNode = -101;
    public const int NodeExists = -110;

    private const int MinAnswerBytes = 16;
    private const int MaxAnswerBytes = 4 * 1024 * 1024;

    /// <summary>Opens or resumes a session. A server that has not reached <paramref name="lastZxid"/> hangs up.</summary>
    public static async Task<SessionGrant> ConnectAsync(
        Stream stream, SessionGrant session, long lastZxid, TimeSpan timeout, CancellationToken token)
    {
        const int ProtocolVersion = 0;
        const sbyte NotReadOnly = 0;
        var request = new KafkaWriter().Int32(ProtocolVersion).Int64(lastZxid).Int32((int)timeout.TotalMilliseconds)
            .Int64(session.Id).Bytes(Sized(session.Password)).Int8(NotReadOnly);
        await stream.WriteAsync(Sized(request.Written), token);

        var answer = await ReadFrameAsync(stream, token);
        answer.Skip(sizeof(int));
        var granted = TimeSpan.FromMilliseconds(answer.Int32());
        return new(answer.Int64(), ReadSized(answer), granted);
    }

    public static byte[] Request(int number, int operation, ReadOnlySpan<byte> content) =>
        Sized(new KafkaWriter().Int32(number).Int32(operation).Bytes(content).Written);

    /// <summary>Reads the next answer or notification.</summary>
    public static async Task<(int Number, long Zxid, int Error, KafkaReader Content)> ReceiveAsync(
        Stream stream, CancellationToken token)
    {
        var frame = await ReadFrameAsync(stream, token);
        return (frame.Int32(), frame.Int64(), frame.Int32(), frame);
    }

    public static Znode ReadZnode(KafkaReader answer)
    {
        var (data, createdBy, _, created) = (ReadSized(answer), answer.Int64(), answer.Int64(), answer.Int64());
        return new(data, createdBy, DateTimeOffset.FromUnixTimeMilliseconds(created));
    }

    public static (WatchKind Kind, string Path) ReadNotification(KafkaReader notification)
    {
        var (kind, _) = (notification.Int32(), notification.Int32());
        return ((WatchKind)kind, Encoding.UTF8.GetString(ReadSized(notification)));
    }

    public static byte[] Text(string text) => Sized(Encoding.UTF8.GetBytes(text));

    public static byte[] Sized(ReadOnlySpan<byte> bytes) => [.. new KafkaWriter().Int32(bytes.Length).Written, .. bytes];

    // A length of -1 stands for null.
    private static byte[] ReadSized(KafkaReader reader) => reader.Bytes(Math.Max(0, reader.Int32()));

    private static async Task<KafkaReader> ReadFrameAsync(Stream stream, CancellationToken token)
    {
        var size = new byte[sizeof(int)];
        await stream.ReadExactlyAsync(size, token);
        var length = BinaryPrimitives.ReadInt32BigEndian(size);
        if (length is < MinAnswerBytes or > MaxAnswerBytes)
        {
            throw new IOException($"an answer of {length} bytes was announced; is this ZooKeeper's port, without TLS?");
        }

        var frame = new byte[length];
        await stream.ReadExactlyAsync(frame, token);
        return new(frame, "ZooKeeper's answer");
    }
}
