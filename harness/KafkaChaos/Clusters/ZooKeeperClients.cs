using org.apache.zookeeper;

namespace KafkaChaos.Clusters;

/// <summary>Creates every ZooKeeper client of the library.</summary>
internal static class ZooKeeperClients
{
    public static ZooKeeper Create(string connectString, TimeSpan sessionTimeout)
    {
        // By default, ZooKeeperNetEx logs each lost connection to a file in the user's current folder.
        ZooKeeper.LogToFile = false;
        return new ZooKeeper(connectString, (int)sessionTimeout.TotalMilliseconds, new IgnoringWatcher());
    }

    // The client requires a watcher, but callers learn the session's state from the results of their requests.
    private sealed class IgnoringWatcher : Watcher
    {
        public override Task process(WatchedEvent @event) => Task.CompletedTask;
    }
}
