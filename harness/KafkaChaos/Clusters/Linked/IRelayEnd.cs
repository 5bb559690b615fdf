namespace KafkaChaos.Clusters;

/// <summary>One end of a connection that is passed on: a socket, or a channel of a <see cref="ChannelLink"/>.</summary>
internal interface IRelayEnd : IDisposable
{
    /// <returns>The next bytes, which are valid until the next call; none when the peer has ended its writing.</returns>
    ValueTask<ReadOnlyMemory<byte>> ReadAsync();

    ValueTask WriteAsync(ReadOnlyMemory<byte> bytes);

    /// <summary>The peer reads to the end, and may still write.</summary>
    void EndWriting();

    /// <summary>Breaks the connection off.</summary>
    void Reset();
}
