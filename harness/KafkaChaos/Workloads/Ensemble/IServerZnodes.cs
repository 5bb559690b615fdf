using KafkaChaos.Clusters;

namespace KafkaChaos.Workloads;

/// <summary>One server's copy of a znode.</summary>
/// <param name="Created">The transaction that created it, which tells it from an earlier znode of that path.</param>
/// <param name="State">All that must be equal on every server, as text. It changes with every write.</param>
internal sealed record ZnodeCopy(long Created, string State)
{
    /// <summary>The transaction that last wrote its data.</summary>
    public long Modified { get; init; } = Created;
}

/// <summary>Reads the znodes of one ZooKeeper server. Each read sees all that was committed before it began.</summary>
internal interface IServerZnodes
{
    string Node { get; }

    /// <param name="paths">The znodes to read; null for the whole tree.</param>
    /// <param name="token">Ends the wait.</param>
    /// <returns>Those that exist, by path.</returns>
    /// <exception cref="WaitException">The server did not answer in time.</exception>
    Task<IReadOnlyDictionary<string, ZnodeCopy>> ReadAsync(IReadOnlyList<string>? paths, CancellationToken token);
}
