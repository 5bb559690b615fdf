using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using org.apache.zookeeper;

namespace KafkaChaos.Probing;

/// <summary>The metadata of a cluster that a run takes from ZooKeeper to KRaft: read where it is at the moment.</summary>
/// <param name="cluster">Whose.</param>
/// <param name="session">To its ensemble; closed with this.</param>
internal sealed class MigratingMetadata(ICluster cluster, ZooKeeperSession session) : IMetadata
{
    private readonly ZooKeeperMetadata _zooKeeper = new(cluster, session);

    // A look that began before the metadata moved is over before it has.
    private readonly SemaphoreSlim _one = new(1);

    public string Observer => Now.Observer;

    public string Means => Now.Means;

    /// <summary>What the controllers keep, whether it counts or not.</summary>
    public KRaftMetadata Controllers { get; } = new(cluster);

    private IMetadata Now => cluster.Metadata == MetadataMode.KRaft ? Controllers : _zooKeeper;

    public Task<MemberStatus> MemberAsync(INode member, CancellationToken token) => Of(member).MemberAsync(member, token);

    public Task<int?> SyncedFollowersAsync(INode leader, CancellationToken token) => Of(leader).SyncedFollowersAsync(leader, token);

    public Task<int?> ControllerAsync(CancellationToken token) => Now.ControllerAsync(token);

    public Task<PartitionStand?> PartitionAsync(string topic, int partition, CancellationToken token) => Now.PartitionAsync(topic, partition, token);

    public Task<IReadOnlyDictionary<int, IReadOnlyList<int>>> AssignmentAsync(string topic, CancellationToken token) => Now.AssignmentAsync(topic, token);

    public Task<BrokerStand> BrokerAsync(int broker, CancellationToken token) => Now.BrokerAsync(broker, token);

    public Task<bool> LookAsync(Changes changes, CancellationToken token) => AloneAsync(() => Now.LookAsync(changes, token), token);

    /// <summary>From now on the metadata is read there.</summary>
    /// <param name="mode">Where.</param>
    /// <param name="recorder">Gets the moment.</param>
    /// <param name="token">Ends the wait for a look that is under way.</param>
    public Task MoveAsync(MetadataMode mode, Recorder recorder, CancellationToken token) => AloneAsync(async () =>
    {
        cluster.Migration!.Move(mode);
        recorder.Record(new MetadataMoved(mode) { At = recorder.Now });
        if (mode == MetadataMode.ZooKeeper)
        {
            await Controllers.BeginAnewAsync(token);
        }

        return true;
    }, token);

    /// <summary>Takes from ZooKeeper what tells of a migration: the controllers' claim to the cluster, and how far the copy was.</summary>
    /// <param name="keepsCopy">Whether the latter is forgotten, so that the next controllers take it for theirs.</param>
    /// <exception cref="KeeperException">ZooKeeper did not answer.</exception>
    public async Task ForgetMigrationAsync(bool keepsCopy)
    {
        // If the polls use watches, this session may have expired unnoticed. The deletion itself must not be repeated.
        await Wait.UntilAsync("ZooKeeper to answer", 2 * session.Timeout, async cancelled =>
        {
            await DualWriteOffsetAsync().WaitAsync(cancelled);
            return new Look(true, "answered");
        }, CancellationToken.None);
        await session.AskAsync(client => MigrationZnodes.ForgetAsync(client, keepsCopy));
    }

    /// <inheritdoc cref="KafkaZnodes.ParseDualWriteOffset"/>
    public async Task<int?> DualWriteOffsetAsync() =>
        KafkaZnodes.ParseDualWriteOffset(await session.AskAsync(client => Znode.ReadAsync(client, MigrationZnodes.Copy)));

    public async ValueTask DisposeAsync()
    {
        await Controllers.DisposeAsync();
        await _zooKeeper.DisposeAsync();
        _one.Dispose();
    }

    private IMetadata Of(INode member) => member.Node.Kind == NodeKind.ZooKeeper ? _zooKeeper : Controllers;

    private async Task<bool> AloneAsync(Func<Task<bool>> act, CancellationToken token)
    {
        await _one.WaitAsync(token);
        try
        {
            return await act();
        }
        finally
        {
            _one.Release();
        }
    }
}
