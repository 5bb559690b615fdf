namespace org.apache.zookeeper.session;

/// <summary>The servers in a random order, tried round and round, with a pause and a new order after each round.</summary>
/// <remarks>As in the real package, every other one is skipped until one is reached. So of two, only one is tried.</remarks>
internal sealed class ServerRing(IEnumerable<Server> all)
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    // The first is the one with which a round ends: the last that served, or else the first that was tried.
    private Server[] servers = [.. all.Distinct().Shuffle()];
    private int current = -1;

    public int Count => servers.Length;

    public bool HasReachedOne { get; private set; }

    public async Task<Server> NextAsync(CancellationToken cancellationToken)
    {
        current += current < 0 || HasReachedOne ? 1 : 2;
        if (current >= Count)
        {
            current %= Count;
            Random.Shared.Shuffle(servers.AsSpan(1));
            await Task.Delay(Pause, cancellationToken);
        }

        return servers[current];
    }

    /// <summary>A server has accepted a TCP connection, whether it serves or not.</summary>
    public void Reached() => HasReachedOne = true;

    /// <summary>The server given last serves: a new round begins after it.</summary>
    public void Connected() => (servers, current) = ([.. servers[current..], .. servers[..current]], 0);
}
