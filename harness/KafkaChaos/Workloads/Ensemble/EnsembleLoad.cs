using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Probing;

namespace KafkaChaos.Workloads;

/// <summary>What a run writes to its own ZooKeeper beside the quorum probe, and the comparison of the servers after it.</summary>
internal sealed class EnsembleLoad : IAsyncDisposable
{
    // A busy server may miss the second that it has to answer one poll.
    private const int MaxPolls = 3;

    private static readonly TimeSpan BetweenRounds = TimeSpan.FromMilliseconds(100);

    private readonly ICluster _cluster;
    private readonly TimeSpan _timeout;
    private readonly Recorder _recorder;
    private readonly ZooKeeperSession _across;
    private readonly ZnodeTrail _trail;
    private readonly LockWorkload? _locks;
    private readonly List<WatchedZnodes> _watched;

    /// <param name="cluster">Has an ensemble.</param>
    /// <param name="scenario">Says which loads there are beside the trail.</param>
    /// <param name="timeout">How long a server that serves is waited for, before the load and after it.</param>
    /// <param name="recorder">Gets the outcomes.</param>
    public EnsembleLoad(ICluster cluster, Scenario scenario, TimeSpan timeout, Recorder recorder)
    {
        (_cluster, _timeout, _recorder) = (cluster, timeout, recorder);
        _across = new ZooKeeperSession(cluster.ZooKeeperConnect, ClusterMetadata.SessionOf(cluster));
        _trail = new ZnodeTrail(_across, () => recorder.Now);
        _locks = scenario.Locks is { } locks ? new LockWorkload(cluster, locks, recorder) : null;
        var watching = scenario.TestsEnsemble ? cluster.Ensemble : [];
        _watched = [.. watching.Select(server => new WatchedZnodes(server, _across.Timeout, recorder))];
    }

    /// <exception cref="WaitException">ZooKeeper did not serve in time.</exception>
    public Task PrepareAsync(CancellationToken token) => Task.WhenAll(
        [_trail.PrepareAsync(_timeout, token), .. _watched.Select(znodes => znodes.PrepareAsync(_timeout, token))]);

    /// <param name="stop">Ends the load. The locks go on until they have shown what the last fault did.</param>
    /// <param name="token">Ends all at once.</param>
    public Task RunAsync(CancellationToken stop, CancellationToken token) => Task.WhenAll(
    [
        _trail.RunAsync(stop),
        _locks?.RunAsync(stop, token) ?? Task.CompletedTask,
        .. _watched.Select(znodes => znodes.RunAsync(stop)),
    ]);

    /// <summary>Records how the trees of the servers differ. To be called when <see cref="RunAsync"/> has ended.</summary>
    public async Task CompareAsync(CancellationToken token)
    {
        var began = _recorder.Now;
        var servers = _cluster.Ensemble.ToList();
        var serves = await Task.WhenAll(servers.Select(server => ServesAsync(server, token)));
        var serving = servers.Where((_, index) => serves[index]).ToList();
        var withAcls = _watched.SelectMany(znodes => znodes.Created).ToList();
        var created = _trail.Created.Concat(withAcls.ToDictionary(znode => znode.Path, znode => znode.At)).ToDictionary();

        // These sessions are new, because a server refuses a client that has seen more transactions than it has.
        var sessions = serving.ConvertAll(server => new ZooKeeperSession(server.Endpoint, ClusterMetadata.SessionOf(_cluster)));
        try
        {
            var readers = serving.Zip(sessions, (server, session) => new ServerZnodes(server.Name, session, _timeout));
            var compared = await new TreeComparison([.. readers], BetweenRounds).RunAsync([.. created.Keys], began, token);
            var others = servers.Except(serving).Select(server => new ServerTree(server.Name, Serves: false, null, null));
            _recorder.Record(compared with
            {
                Servers = [.. compared.Servers, .. others],
                LostCreated = [.. compared.Lost.Select(path => created[path])],
                At = _recorder.Now,
            });
        }
        finally
        {
            await Task.WhenAll(sessions.Select(session => session.DisposeAsync().AsTask()));
        }

        if (withAcls.Count > 0)
        {
            var acls = serving.Select(server => new ServerAcls(server, _across.Timeout, _recorder));
            await Task.WhenAll(acls.Select(ofServer => ofServer.ReadAsync(withAcls, _timeout, token)));
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_watched.Select(znodes => znodes.DisposeAsync().AsTask()));
        await _across.DisposeAsync();
    }

    private static async Task<bool> ServesAsync(INode server, CancellationToken token)
    {
        var mode = MemberMode.Silent;
        for (var poll = 0; poll < MaxPolls && mode == MemberMode.Silent; poll++)
        {
            mode = (await MemberStatus.AskAsync(server.Endpoint, token)).Mode;
        }

        return mode is not (MemberMode.Silent or MemberMode.NotServing);
    }
}
