using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Remembers how far a launched cluster has come on its way from ZooKeeper to KRaft.</summary>
internal sealed class ClusterMigration(Topology topology, IEnumerable<ClusterNode> nodes) : IMigration
{
    // These are the metadata versions that the controllers' disks were formatted with.
    private readonly Dictionary<INode, string> _levels =
        nodes.Where(node => node.Node.IsController).ToDictionary(node => (INode)node, node => LevelOf(node, topology));

    public MetadataMode Mode { get; private set; } = topology.IsKRaft ? MetadataMode.KRaft : MetadataMode.ZooKeeper;

    private Topology Topology { get; } = topology;

    public void Put(INode node, MigrationStage stage)
    {
        ((ClusterNode)node).Migrate(stage);
        if (stage == MigrationStage.ZooKeeper && node.Node.IsController)
        {
            _levels[node] = LevelOf((ClusterNode)node, Topology);
        }
    }

    public bool IsOutdated(INode controller) => _levels[controller] != LevelOf((ClusterNode)controller, Topology);

    public void Move(MetadataMode mode) => Mode = mode;

    private static string LevelOf(ClusterNode node, Topology topology) =>
        MigrationConfiguration.LevelOf(node.Configured, topology) ?? node.Image.Software;
}
