namespace KafkaChaos.Clusters;

/// <summary>What one cut of relays has held back so far.</summary>
internal sealed class HeldTraffic
{
    private long _bytes;
    private int _sockets;

    /// <summary>A lower bound, because a relay reads no further while it holds something.</summary>
    public long Bytes => Interlocked.Read(ref _bytes);

    /// <summary>Those that clients opened during the cut.</summary>
    public int Sockets => Volatile.Read(ref _sockets);

    public void Add(long bytes, int sockets)
    {
        Interlocked.Add(ref _bytes, bytes);
        Interlocked.Add(ref _sockets, sockets);
    }
}

/// <summary>Cuts relays as a network partition would: while any cut is on, no byte, end or reset gets through.</summary>
internal sealed class RelayCut
{
    private readonly Lock _lock = new();
    private readonly List<HeldTraffic> _cuts = [];
    private HeldTraffic _sinceFirstCut = new();
    private TaskCompletionSource? _healed;

    /// <summary>Ends when no cut is on.</summary>
    public Task Healed => Hold(bytes: 0, sockets: 0);

    /// <param name="cut">Counts what is held back, and also what other cuts hold already.</param>
    public void Begin(HeldTraffic cut)
    {
        lock (_lock)
        {
            _healed ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
            cut.Add(_sinceFirstCut.Bytes, _sinceFirstCut.Sockets);
            _cuts.Add(cut);
        }
    }

    public void End(HeldTraffic cut)
    {
        lock (_lock)
        {
            if (_cuts.Remove(cut) && _cuts.Count == 0)
            {
                _healed!.SetResult();
                (_healed, _sinceFirstCut) = (null, new());
            }
        }
    }

    /// <summary>Counts a client's new socket if a cut is on.</summary>
    /// <returns>Whether one is.</returns>
    public bool HoldsNewSocket() => !Hold(bytes: 0, sockets: 1).IsCompleted;

    /// <summary>What that peer sends during the cut arrives after it, as TCP would send it again.</summary>
    public IRelayEnd Apply(IRelayEnd peer) => new HeldEnd(peer, this);

    private Task Hold(long bytes, int sockets)
    {
        lock (_lock)
        {
            if (_healed is null)
            {
                return Task.CompletedTask;
            }

            _sinceFirstCut.Add(bytes, sockets);
            _cuts.ForEach(cut => cut.Add(bytes, sockets));
            return _healed.Task;
        }
    }

    private sealed class HeldEnd(IRelayEnd peer, RelayCut cut) : IRelayEnd
    {
        public async ValueTask<ReadOnlyMemory<byte>> ReadAsync()
        {
            var bytes = ReadOnlyMemory<byte>.Empty;
            try
            {
                bytes = await peer.ReadAsync();
                return bytes;
            }
            finally
            {
                await cut.Hold(bytes.Length, sockets: 0);
            }
        }

        public ValueTask WriteAsync(ReadOnlyMemory<byte> bytes) => peer.WriteAsync(bytes);

        public void EndWriting() => peer.EndWriting();

        public void Reset() => peer.Reset();

        public void Dispose() => peer.Dispose();
    }
}
