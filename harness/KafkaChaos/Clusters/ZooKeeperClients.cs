using org.apache.zookeeper;

namespace KafkaChaos.Clusters;

/// <summary>Creates every ZooKeeper client of the library.</summary>
/// <remarks>A client must have one request in flight, and no watches. <c>ZooKeeperSession</c> says why.</remarks>
internal static class ZooKeeperClients
{
    public static ZooKeeper Create(string connectString, TimeSpan sessionTimeout, Action? connected = null)
    {
        // By default, ZooKeeperNetEx logs each lost connection to a file in the user's current folder.
        ZooKeeper.LogToFile = false;
        return new ZooKeeper(connectString, (int)sessionTimeout.TotalMilliseconds, new ConnectionWatcher(connected));
    }

    /// <summary>Says what happened. The messages of ZooKeeperNetEx only name the exception's type.</summary>
    public static string Describe(KeeperException error) => error switch
    {
        KeeperException.ConnectionLossException => "ZooKeeper did not answer: the connection failed or was lost",
        KeeperException.SessionExpiredException => "ZooKeeper did not answer: the session expired",
        _ => $"ZooKeeper refused a request for {error.getPath()}: {error.getCode()}",
    };

    private sealed class ConnectionWatcher(Action? connected) : Watcher
    {
        public override Task process(WatchedEvent @event)
        {
            if (@event.getState() == Event.KeeperState.SyncConnected)
            {
                connected?.Invoke();
            }

            return Task.CompletedTask;
        }
    }
}
