using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Probing;

/// <summary>The metadata of a cluster that keeps it in a quorum of its own: controllers by what they say of themselves, all else by the log that they commit.</summary>
/// <param name="cluster">Whose.</param>
internal sealed class KRaftMetadata(ICluster cluster) : IMetadata
{
    private MetadataLog _log = new(Endpoints(cluster), TimeProvider.System);
    private readonly SemaphoreSlim _one = new(1);
    private readonly RequestVersions _requests = new();

    // To whom changes are told, whoever looks; null before the observer looks.
    private Changes? _changes;

    // The states on the way through a log that was read before are no news.
    private bool _rereads;

    // When the last look that succeeded began.
    private TimeSpan _looked;

    private readonly Dictionary<int, string> _controllers = Endpoints(cluster).ToDictionary(one => one.Id, one => one.Endpoint);

    // After which a follower would look for another leader.
    private readonly TimeSpan _late = FetchTimeout(cluster);

    public string Observer => Observers.MetadataLog;

    public string Means => "fetch";

    public async Task<MemberStatus> MemberAsync(INode member, CancellationToken token)
    {
        await _requests.RequireAsync(member, token);
        return await ControllerStatus.OfAsync(member.Node.Id, _controllers, _late, token);
    }

    public async Task<int?> SyncedFollowersAsync(INode leader, CancellationToken token) => (await QuorumDescription.AskAsync(leader.ControllerEndpoint, token))?.Synced;

    public async Task<int?> ControllerAsync(CancellationToken token) => (await ReadAsync(token)).Leader;

    public async Task<PartitionStand?> PartitionAsync(string topic, int partition, CancellationToken token) =>
        (await ReadAsync(token)).Partition(topic, partition) is { } found ? new(found.Leader, found.LeaderEpoch, found.InSync, found.ControllerEpoch) : null;

    public async Task<IReadOnlyDictionary<int, IReadOnlyList<int>>> AssignmentAsync(string topic, CancellationToken token) =>
        (await ReadAsync(token)).Topics.GetValueOrDefault(topic)?.Partitions.ToDictionary(one => one.Key, one => one.Value.Replicas) ?? [];

    public async Task<BrokerStand> BrokerAsync(int broker, CancellationToken token) => (await ReadAsync(token)).Brokers.GetValueOrDefault(broker) switch
    {
        null => new(null, false, "not registered with the controller"),
        { Fenced: true } fenced => new(fenced.Registered, false, "registered and fenced"),
        var one => new(one.Registered, true, "registered"),
    };

    /// <summary>A topic's own setting; null where it has none.</summary>
    /// <exception cref="NoQuorumException">No controller that leads answered.</exception>
    public async Task<string?> SettingAsync(string topic, string setting, CancellationToken token) => (await ReadAsync(token)).Settings.GetValueOrDefault((topic, setting));

    /// <summary>What the controllers committed, as a whole.</summary>
    /// <exception cref="NoQuorumException">No controller that leads answered.</exception>
    internal Task<MetadataImage> ImageAsync(CancellationToken token) => ReadAsync(token);

    /// <summary>What was read last, whether a controller leads now or not.</summary>
    internal MetadataImage LastImage => _log.Image;

    public Task<bool> LookAsync(Changes changes, CancellationToken token)
    {
        _changes = changes;
        return LookAsync(token);
    }

    /// <summary>Forgets what was read, for the controllers begin with an empty log; tells nobody of changes until the next look.</summary>
    internal async Task BeginAnewAsync(CancellationToken token)
    {
        await _one.WaitAsync(token);
        _log.Dispose();
        (_log, _changes) = (new(Endpoints(cluster), TimeProvider.System), null);
        _one.Release();
    }

    /// <summary>Reads the log anew from a rebuilt quorum, whose epoch and offsets may be lower.</summary>
    internal async Task ForgetLostQuorumAsync(CancellationToken token)
    {
        await _one.WaitAsync(token);
        _log.Dispose();
        _log = new(Endpoints(cluster), TimeProvider.System)
        {
            Ignores = id => cluster.OustedVoters.Any(voter => voter.Node.Id == id),
        };
        _rereads = true;
        _one.Release();
    }

    public ValueTask DisposeAsync()
    {
        _log.Dispose();
        _one.Dispose();
        return ValueTask.CompletedTask;
    }

    /// <summary>A leader to which no majority comes for so long gives up: what it has not answered by then it will not.</summary>
    internal static TimeSpan Patience(ICluster cluster) => 1.5 * FetchTimeout(cluster);

    private static TimeSpan FetchTimeout(ICluster cluster) =>
        TimeSpan.FromMilliseconds(int.Parse(cluster.KafkaSettings["controller.quorum.fetch.timeout.ms"], System.Globalization.CultureInfo.InvariantCulture));

    private async Task<MetadataImage> ReadAsync(CancellationToken token) =>
        await LookAsync(token) ? _log.Image : throw new NoQuorumException("no controller that leads answered");

    // Whoever looks, the observer is told: what was read is not read again.
    private async Task<bool> LookAsync(CancellationToken token)
    {
        await _one.WaitAsync(token);
        try
        {
            var changes = _changes;
            var began = changes?.Now ?? TimeSpan.Zero;
            if (!await _log.LookAsync(changes is null || _rereads ? null : image => See(changes, image, _looked), token))
            {
                return false;
            }

            _rereads = false;

            // What is as it was, was so until now.
            if (changes is not null)
            {
                See(changes, _log.Image, began);
                _looked = began;
            }

            return true;
        }
        finally
        {
            _one.Release();
        }
    }

    private void See(Changes changes, MetadataImage image, TimeSpan from)
    {
        foreach (var record in image.Unknown)
        {
            changes.See($"record {record.Type} {record.Version}", true, from, _ =>
                new MetadataRecordSkipped(record.Type, record.Version) { At = changes.Now });
        }

        foreach (var topic in OwnTopics.Of(cluster.Topology).Where(image.Deleted.Contains))
        {
            changes.See($"deletion of {topic}", true, from, _ => new OwnTopicDeleted(topic) { At = changes.Now });
        }

        changes.See("controller", (image.Leader, image.Epoch), from, since => new ControllerSeen(since, image.Leader, image.Epoch) { At = changes.Now });
        foreach (var broker in cluster.AllBrokers.Select(node => node.Node.Id))
        {
            var epoch = image.Brokers.GetValueOrDefault(broker) is { Fenced: false } one ? one.Epoch : (long?)null;
            changes.See($"broker {broker}", epoch, from, since => new BrokerRegistration(broker, since, epoch is not null, epoch) { At = changes.Now });
        }

        var topics = cluster.Topology.Topics.Select(topic => topic.Name);
        foreach (var topic in topics.Concat(InternalTopics.ObservedIn(cluster.Topology)))
        {
            foreach (var (partition, state) in image.Topics.GetValueOrDefault(topic)?.Partitions ?? [])
            {
                changes.SeeReplicas(topic, partition, state.Replicas);
                var members = $"{string.Join(',', state.InSync)} {string.Join(',', state.Eligible)}";
                var seen = (state.Leader, state.LeaderEpoch, members, state.ControllerEpoch);
                changes.See($"{topic}/{partition}", seen, from, since =>
                    new PartitionState(topic, partition, since, state.Leader, state.LeaderEpoch, state.InSync, state.ControllerEpoch)
                    {
                        At = changes.Now,
                        Eligible = state.Eligible.Count > 0 ? state.Eligible : null,
                    });
            }
        }
    }

    private static List<(int Id, string Endpoint)> Endpoints(ICluster cluster) =>
        [.. cluster.AllControllers.Select(node => (node.Node.Id, node.ControllerEndpoint))];
}
