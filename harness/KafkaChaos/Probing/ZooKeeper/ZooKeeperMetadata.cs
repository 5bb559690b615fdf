using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using org.apache.zookeeper;

namespace KafkaChaos.Probing;

/// <summary>The metadata of a cluster that keeps it in ZooKeeper: members by four-letter words, all else by znodes.</summary>
/// <param name="cluster">Whose.</param>
/// <param name="session">To its ensemble; closed with this.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ZooKeeperMetadata(ICluster cluster, ZooKeeperSession session) : IMetadata
{
    // Null where the partitions are few enough to read all in every poll.
    private readonly Lazy<PartitionWatches?> _watches = new(() =>
        PartitionsOf(cluster).Count() > PartitionCounts.Few ? new PartitionWatches(PartitionsOf(cluster)) : null);

    private readonly AssignmentPoll _assignments = new(cluster, session);

    public string Observer => Observers.Znodes;

    public string Means => "srvr";

    public Task<MemberStatus> MemberAsync(INode member, CancellationToken token) => MemberStatus.AskAsync(member.Endpoint, token);

    public Task<int?> SyncedFollowersAsync(INode leader, CancellationToken token) => MemberStatus.SyncedFollowersAsync(leader.Endpoint, token);

    public async Task<int?> ControllerAsync(CancellationToken token) => (await AskAsync(KafkaZnodes.ReadControllerAsync)).Broker;

    public Task<PartitionStand?> PartitionAsync(string topic, int partition, CancellationToken token) => AskAsync(client => KafkaZnodes.ReadPartitionAsync(client, topic, partition));

    public Task<IReadOnlyDictionary<int, IReadOnlyList<int>>> AssignmentAsync(string topic, CancellationToken token) => AskAsync(client => KafkaZnodes.ReadAssignmentAsync(client, topic));

    public async Task<BrokerStand> BrokerAsync(int broker, CancellationToken token) => await AskAsync(client => KafkaZnodes.ReadRegistrationAsync(client, broker)) is { } registration
        ? new(DateTimeOffset.FromUnixTimeMilliseconds(registration.getCtime()), true, "registered")
        : new(null, false, "not registered in ZooKeeper");

    public async Task<bool> LookAsync(Changes changes, CancellationToken token)
    {
        try
        {
            // All at once: one after the other, each request would wake the member and this program anew.
            await Task.WhenAll(
            [
                LookAtControllerAsync(changes),
                _assignments.LookAsync(changes),
                .. cluster.AllBrokers.Select(node => LookAtBrokerAsync(changes, node.Node.Id)),
                _watches.Value is { } watches ? LookAtChangedPartitionsAsync(changes, watches) : LookAtAllPartitionsAsync(changes),
            ]);
            return true;
        }
        // No quorum, or another session: the quorum probe tells of that.
        catch (KeeperException)
        {
            return false;
        }
    }

    /// <summary>Asks only today's members from now on. Each one without power would cost seconds of every search.</summary>
    internal void ForgetRemovedMembers() =>
        session.Redirect(string.Join(',', cluster.Ensemble.Select(member => member.Endpoint)));

    public ValueTask DisposeAsync() => session.DisposeAsync();

    private async Task LookAtControllerAsync(Changes changes)
    {
        var began = changes.Now;
        var seen = await session.AskAsync(KafkaZnodes.ReadControllerAsync);
        changes.See("controller", seen, began, since => new ControllerSeen(since, seen.Broker, seen.Epoch) { At = changes.Now });
    }

    private async Task LookAtBrokerAsync(Changes changes, int broker)
    {
        var began = changes.Now;
        var epoch = (await session.AskAsync(client => KafkaZnodes.ReadRegistrationAsync(client, broker)))?.getCzxid();
        changes.See($"broker {broker}", epoch, began, since => new BrokerRegistration(broker, since, epoch is not null, epoch) { At = changes.Now });
    }

    private static IEnumerable<(string Topic, int Partition)> PartitionsOf(ICluster cluster) =>
        cluster.Topology.Topics.SelectMany(topic => Enumerable.Range(0, topic.Partitions).Select(partition => (topic.Name, partition)));

    private Task LookAtAllPartitionsAsync(Changes changes) => Task.WhenAll(PartitionsOf(cluster).Select(async partition =>
    {
        var began = changes.Now;
        var state = await session.AskAsync(client => KafkaZnodes.ReadPartitionAsync(client, partition.Topic, partition.Partition));
        See(changes, new(partition.Topic, partition.Partition, TimeSpan.Zero), state, began);
    }));

    private Task<bool> LookAtChangedPartitionsAsync(Changes changes, PartitionWatches watches) => session.AskAsync(async client =>
    {
        // The answer proves that the notifications until now have arrived.
        var began = changes.Now;
        await client.existsAsync("/", false);
        await Task.WhenAll(watches.Take(client, began).Select(due => WatchAsync(changes, client, watches, due)));
        return true;
    });

    private static async Task WatchAsync(Changes changes, ZooKeeper client, PartitionWatches watches, PartitionWatches.Due due)
    {
        var began = changes.Now;
        PartitionStand? state = null;
        try
        {
            state = await KafkaZnodes.ReadPartitionAsync(client, due.Topic, due.Partition, watches);
            See(changes, due, state, began);
        }
        finally
        {
            if (state is null)
            {
                watches.PutBack(due);
            }
        }
    }

    private static void See(Changes changes, PartitionWatches.Due read, PartitionStand? state, TimeSpan began)
    {
        var (topic, partition, unchangedUntil) = read;
        if (state is null)
        {
            changes.Miss($"{topic}/{partition}", began, () => new ReplicaAssignment(topic, partition, []) { At = changes.Now });
            return;
        }

        var seen = (state.Leader, state.LeaderEpoch, string.Join(',', state.InSync), state.ControllerEpoch);
        changes.See($"{topic}/{partition}", seen, began, lastRead =>
        {
            var since = lastRead > unchangedUntil ? lastRead : unchangedUntil;
            return new PartitionState(topic, partition, since, state.Leader, state.LeaderEpoch, state.InSync, state.ControllerEpoch)
            {
                At = changes.Now,
            };
        });
    }

    private async Task<T> AskAsync<T>(Func<ZooKeeper, Task<T>> request)
    {
        try
        {
            return await session.AskAsync(request);
        }
        catch (KeeperException silent)
        {
            throw new NoQuorumException($"ZooKeeper did not answer: {silent.Message}", silent);
        }
    }
}
