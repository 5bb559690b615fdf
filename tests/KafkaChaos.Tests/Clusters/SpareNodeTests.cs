using KafkaChaos.Clusters;
using KafkaChaos.Tests.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

/// <summary>A node that has no container, because no step has added it yet.</summary>
internal sealed class SpareNodeTests
{
    [Test]
    public void Request_ForItsContainer_IsRefusedWithTheNodesName()
    {
        using var engine = new PaperEngine();
        var node = PaperCluster.Topology.Brokers.First();
        var image = NodeImage.Built(node.Kind, "3.9.2");
        var spare = new ClusterNode(
            engine.Engine, node, "127.0.0.1", container: null, image, (_, _, _) => throw new NotSupportedException(), "/", "/");
        var isRefused = Throws.TypeOf<EnvironmentException>().With.Property(nameof(EnvironmentException.Where)).EqualTo(node.Name);

        Assert.Multiple(() =>
        {
            Assert.That(() => spare.SyncAsync(CancellationToken.None), isRefused);
            Assert.That(() => spare.LastLinesAsync(1, CancellationToken.None), isRefused);
            Assert.That(() => spare.KillAsync(CancellationToken.None), isRefused);
        });
    }
}
