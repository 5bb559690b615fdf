namespace KafkaChaos.Observing;

/// <summary>Follows a ZooKeeper server's log, to tell whether it is catching up from its leader's snapshot.</summary>
/// <remarks>
/// The leader writes that snapshot while it goes on committing, so it may hold later transactions than it says. The
/// follower applies these again, and finds a wrong digest until it has applied the last one.
/// </remarks>
internal sealed class SnapshotSync
{
    public bool IsUnderWay { get; private set; }

    public void Add(string line)
    {
        if (line.Contains("Peer state changed: ", StringComparison.Ordinal))
        {
            IsUnderWay = line.Contains(" - synchronization - snap", StringComparison.Ordinal);
        }
    }
}
