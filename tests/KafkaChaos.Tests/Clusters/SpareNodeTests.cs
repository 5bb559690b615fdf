using KafkaChaos.Clusters;
using KafkaChaos.Tests.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

/// <summary>A node that has no container, because no step has added it yet.</summary>
internal sealed class SpareNodeTests
{
    [Test]
    public async Task Request_ForItsContainer_IsRefusedWithTheNodesName()
    {
        using var engine = new PaperEngine();
        var node = PaperCluster.Topology.Brokers.First();
        var image = NodeImage.Built(node.Kind, "3.9.2");
        var spare = new ClusterNode(
            engine.Engine, node, "127.0.0.1", container: null, image, (_, _, _) => throw new NotSupportedException(), "/", "/");

        Assert.That(await RefusedNodeAsync(() => spare.SyncAsync(CancellationToken.None)), Is.EqualTo(node.Name));
        Assert.That(await RefusedNodeAsync(() => spare.LastLinesAsync(1, CancellationToken.None)), Is.EqualTo(node.Name));
        Assert.That(await RefusedNodeAsync(() => spare.KillAsync(CancellationToken.None)), Is.EqualTo(node.Name));
    }

    private static async Task<string> RefusedNodeAsync(Func<Task> request) =>
        (await Assert.ThrowsAsync<EnvironmentException>(request))!.Where;
}
