using org.apache.zookeeper;
using Polly;

namespace KafkaChaos.ResilienceTests;

/// <summary>Stands for your own code: one session of ZooKeeperNetEx, which repeats a call if its connection is lost.</summary>
internal sealed class ZooKeeperClient : IAsyncDisposable
{
    private static readonly ResiliencePipeline Retries = new ResiliencePipelineBuilder()
        .AddRetry(new()
        {
            ShouldHandle = new PredicateBuilder().Handle<KeeperException.ConnectionLossException>(),
            MaxRetryAttempts = 20,
            Delay = TimeSpan.FromMilliseconds(200),
        })
        .Build();

    private readonly EventWatcher _expiry = new(seen => seen.getState() == Watcher.Event.KeeperState.Expired);
    private readonly ZooKeeper _session;

    public ZooKeeperClient(string connectString) => _session = new(connectString, sessionTimeout: 10_000, _expiry);

    public long SessionId => _session.getSessionId();

    /// <summary>Ends when the client learns that its session has expired.</summary>
    public Task Expired => _expiry.Seen;

    public ValueTask<T> CallAsync<T>(Func<ZooKeeper, Task<T>> call) => Retries.ExecuteAsync(async _ => await call(_session));

    /// <summary>Waits until this session owns an ephemeral znode.</summary>
    public async Task LockAsync(string path, CancellationToken token)
    {
        while (true)
        {
            var change = new EventWatcher(_ => true);
            var znode = await CallAsync(zk => zk.existsAsync(path, change));
            if (znode?.getEphemeralOwner() == SessionId)
            {
                return;
            }

            await (znode is null ? TryCreateAsync(path) : change.Seen.WaitAsync(token));
        }
    }

    public async ValueTask DisposeAsync() => await _session.closeAsync();

    private async Task TryCreateAsync(string path)
    {
        try
        {
            await CallAsync(zk => zk.createAsync(path, [], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL));
        }
        catch (KeeperException.NodeExistsException)
        {
            // Another session was faster, or the answer to an earlier try was lost.
        }
    }

    private sealed class EventWatcher(Func<WatchedEvent, bool> isAwaited) : Watcher
    {
        private readonly TaskCompletionSource _seen = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task Seen => _seen.Task;

        public override Task process(WatchedEvent @event)
        {
            if (isAwaited(@event))
            {
                _seen.TrySetResult();
            }

            return Task.CompletedTask;
        }
    }
}
