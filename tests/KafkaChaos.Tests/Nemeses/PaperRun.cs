using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Probing;

namespace KafkaChaos.Tests.Nemeses;

/// <summary>What a run has beside its cluster: members that say who leads, a history, and the faults.</summary>
/// <remarks>A member serves while its container runs and is not paused; at first the one in b leads.</remarks>
internal abstract class PaperRun : IAsyncDisposable
{
    private readonly List<PaperMember> _members = [];
    private readonly string _folder = Directory.CreateTempSubdirectory("kafkachaos-paper-").FullName;
    private ZooKeeperMetadata _metadata = null!;
    private int _asked;

    protected PaperRun() => Recorder = new Recorder(Path.Combine(_folder, "history.jsonl"));

    public Recorder Recorder { get; }

    public NodeStates States { get; } = new();

    public Faults Faults { get; private set; } = null!;

    public IMetadata Metadata => _metadata;

    /// <summary>The member that says that it leads; null for none.</summary>
    public string? Leader { get; set; } = "zookeeper-b-1";

    /// <summary>How often members were asked what they are.</summary>
    public int Asked => Volatile.Read(ref _asked);

    /// <summary>Everything of a kind that was recorded.</summary>
    public IReadOnlyList<T> Recorded<T>()
        where T : HistoryEvent => [.. Recorder.Snapshot().Of<T>()];

    /// <summary>Takes steps on this cluster.</summary>
    /// <param name="look">Looks at whatever they wait for.</param>
    /// <param name="vacancy">How long a role may have no holder.</param>
    /// <param name="ready">What must be over before the first step; nothing where left out.</param>
    /// <param name="observed">Who holds a role by the observers' records; nobody observes where left out.</param>
    /// <param name="isSeenUp">Whether the observers have a node as up; every one where left out.</param>
    public Nemesis MakeNemesis(Func<Look> look, TimeSpan vacancy = default, Func<CancellationToken, Task>? ready = null, Func<int, Target, IReadOnlySet<string>?>? observed = null, Func<Node, bool>? isSeenUp = null) => new(
        new TargetResolver(Faults.Cluster, Metadata, 1), (_, _) => Task.FromResult(look()), Faults, () => TimeSpan.Zero, () => vacancy, Recorder, TimeProvider.System)
    {
        Ready = ready ?? (_ => Task.CompletedTask),
        Observed = observed,
        IsSeenUp = isSeenUp ?? (_ => true),
    };

    public virtual async ValueTask DisposeAsync()
    {
        await _metadata.DisposeAsync();
        await Recorder.DisposeAsync();
        foreach (var member in _members)
        {
            member.Dispose();
        }

        Directory.Delete(_folder, recursive: true);
    }

    /// <returns>Where a node answers; of a broker nobody does.</returns>
    protected string AddressOf(Node node, Func<PaperContainer> container)
    {
        if (node.Kind != NodeKind.ZooKeeper)
        {
            return "127.0.0.1";
        }

        var member = new PaperMember(() =>
        {
            Interlocked.Increment(ref _asked);
            return container() is { Running: true, Paused: false } ? node.Name == Leader ? "leader" : "follower" : null;
        });
        _members.Add(member);
        return member.Address;
    }

    /// <summary>To be called when the cluster stands.</summary>
    /// <param name="cluster">Whose metadata and nodes they are.</param>
    /// <param name="connect">Where its znodes are.</param>
    /// <param name="faults">Makes them.</param>
    protected void Begin(ICluster cluster, string connect, Func<SupervisedStart, Faults> faults)
    {
        _metadata = new ZooKeeperMetadata(cluster, new ZooKeeperSession(connect, TimeSpan.FromSeconds(10)));
        Faults = faults(new SupervisedStart(cluster, new Readiness(cluster, _metadata), States, Recorder));
    }
}
