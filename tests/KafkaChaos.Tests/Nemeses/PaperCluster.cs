using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;

namespace KafkaChaos.Tests.Nemeses;

/// <summary>A cluster that no engine runs: zones a and b in one domain, c in another, a member and a broker in each.</summary>
internal sealed class PaperCluster : PaperRun, ICluster
{
    public static readonly Topology Topology = new(
        [new("a", "east"), new("b", "east"), new("c", "west")],
        [.. "abc".SelectMany((zone, place) => new Node[] { new($"zookeeper-{zone}-1", NodeKind.ZooKeeper, place + 1, $"{zone}"), new($"kafka-{zone}-1", NodeKind.Kafka, place + 1, $"{zone}") })],
        new ZooKeeperSoftware("3.9.4", new Dictionary<string, string>()),
        new KafkaSoftware("3.9.2", MetadataMode.ZooKeeper, new Dictionary<string, string>()),
        [new TopicLayout("orders", 1, 3, 2)]);

    /// <param name="connect">Where its znodes are; nowhere for tests that read none.</param>
    /// <param name="able">Whether it can do more than a node can by itself: act at one instant, and break networks.</param>
    public PaperCluster(string connect = "127.0.0.1:1", bool able = false)
    {
        Nodes = [.. Topology.Nodes.Select(node =>
        {
            var container = new PaperContainer();
            container.Start();
            return new PaperNode(node, container, AddressOf(node, () => container));
        })];
        var means = able ? new PaperMeans(Recorder) : null;
        (OneInstant, Network) = (means, means);
        Begin(this, connect, starter => new Faults(this, starter, States, Recorder));
    }

    Topology ICluster.Topology => Topics is null ? Topology : Topology with { Topics = Topics };

    /// <summary>In place of the one topic with one partition.</summary>
    public IReadOnlyList<TopicLayout>? Topics { get; init; }

    public IReadOnlyList<INode> Nodes { get; }

    public IOneInstant? OneInstant { get; }

    public INetworkRules? Network { get; }

    public INodeNames? Names { get; init; }

    /// <summary>What whoever makes a Kafka client gets instead.</summary>
    public Exception? ClientFailure { get; set; }

    ClusterAccess ICluster.Access => ClientFailure is null ? new(((ICluster)this).Bootstrap) : throw ClientFailure;

    public PaperContainer this[string node] => ((PaperNode)this.Named(node)).Container;

    public string MeansOf(Fault fault) => "on paper";

    public Task FollowProcessesAsync(Action<ProcessEvent> tell, CancellationToken token) => Task.Delay(Timeout.Infinite, token);
}
