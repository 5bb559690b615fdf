namespace KafkaChaos.Clusters;

/// <summary>Cuts relays as a network partition would: while it is on, no byte, end or reset gets through.</summary>
internal sealed class RelayCut
{
    private volatile TaskCompletionSource? _healed;

    /// <summary>One caller at a time may set it.</summary>
    public bool IsOn
    {
        get => _healed is not null;
        set
        {
            var earlier = _healed;
            _healed = value ? earlier ?? new(TaskCreationOptions.RunContinuationsAsynchronously) : null;
            if (!value)
            {
                earlier?.SetResult();
            }
        }
    }

    /// <summary>Ends when it is off.</summary>
    public Task Healed => _healed?.Task ?? Task.CompletedTask;

    /// <summary>What that peer sends during the cut arrives after it, as TCP would send it again.</summary>
    public IRelayEnd Apply(IRelayEnd peer) => new HeldEnd(peer, this);

    private sealed class HeldEnd(IRelayEnd peer, RelayCut cut) : IRelayEnd
    {
        public async ValueTask<ReadOnlyMemory<byte>> ReadAsync()
        {
            try
            {
                return await peer.ReadAsync();
            }
            finally
            {
                await cut.Healed;
            }
        }

        public ValueTask WriteAsync(ReadOnlyMemory<byte> bytes) => peer.WriteAsync(bytes);

        public void EndWriting() => peer.EndWriting();

        public void Reset() => peer.Reset();

        public void Dispose() => peer.Dispose();
    }
}
