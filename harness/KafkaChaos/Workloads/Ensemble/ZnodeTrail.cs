using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Probing;
using org.apache.zookeeper;

namespace KafkaChaos.Workloads;

/// <summary>Creates one znode after another, and never writes any of them again.</summary>
/// <remarks>
/// A server that has lost a part of its log still ends up with the last value of a znode that is overwritten. But it
/// lacks the znodes that were created in that part.
/// </remarks>
/// <param name="session">Across all servers, and used by nobody else.</param>
/// <param name="now">The run's clock.</param>
internal sealed class ZnodeTrail(ZooKeeperSession session, Func<TimeSpan> now)
{
    private const string Root = "/kafkachaos-trail";
    private const int ZnodesPerPace = 5_000;

    private readonly Dictionary<string, TimeSpan> _created = [];

    /// <summary>When each path's creation was acknowledged. Only to be read when <see cref="RunAsync"/> has ended.</summary>
    public IReadOnlyDictionary<string, TimeSpan> Created => _created;

    /// <summary>The pause doubles with every 5,000 znodes, so that a run of a day leaves about 32,000.</summary>
    internal static TimeSpan PauseAfter(int znodes) => TimeSpan.FromMilliseconds(200) * (1 << (znodes / ZnodesPerPace));

    /// <exception cref="WaitException">ZooKeeper did not serve in time.</exception>
    public Task PrepareAsync(TimeSpan timeout, CancellationToken token) =>
        Wait.UntilAsync($"ZooKeeper to create {Root}", timeout, async cancelled =>
        {
            await session.AskAsync(client => client.CreateIfAbsentAsync(Root)).WaitAsync(cancelled);
            return new Look(true, "created");
        }, token);

    public async Task RunAsync(CancellationToken stop)
    {
        try
        {
            for (var number = 0L; ; number++)
            {
                await Task.Delay(PauseAfter(_created.Count), stop);
                await TryCreateAsync(string.Create(CultureInfo.InvariantCulture, $"{Root}/{number}"), stop);
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
        }
    }

    private async Task TryCreateAsync(string path, CancellationToken stop)
    {
        try
        {
            await session.AskAsync(client => client.CreateEmptyAsync(path, CreateMode.PERSISTENT)).WaitAsync(stop);
            _created[path] = now();
        }
        catch (KeeperException)
        {
            // Without an acknowledgement, the znode may or may not exist. The quorum probe records the outage.
        }
    }
}
