using KafkaChaos.Runs;

namespace KafkaChaos;

/// <summary>A way to the cluster for some of a test's clients, which the test can cut while all others go on.</summary>
/// <remarks>It comes from <see cref="TestCluster.ConnectAsync"/>, and lasts as long as the cluster.</remarks>
public sealed class TestConnection
{
    private readonly TestCluster _cluster;
    private readonly ConnectionAddresses _addresses;

    internal TestConnection(TestCluster cluster, ConnectionAddresses addresses) =>
        (_cluster, _addresses) = (cluster, addresses);

    /// <summary>Its <c>bootstrap.servers</c>. Empty if the layout has no brokers.</summary>
    public string Bootstrap => _addresses.Bootstrap;

    /// <summary>Its connect string for ZooKeeper. Empty on KRaft.</summary>
    public string ZooKeeper => _addresses.ZooKeeper;

    /// <summary>Cuts it silently: nothing gets through in either direction, and no socket is closed.</summary>
    /// <remarks>
    /// For Kafka, this also cuts the cluster's other connections. Clients of <see cref="TestCluster.Bootstrap"/> go on.
    /// </remarks>
    /// <param name="token">Ends the wait.</param>
    /// <returns>
    /// A handle without nodes. Its undo heals the cut at once, and so does a reset. So first wait for your client or a
    /// condition, or call <see cref="ActiveFault.UndoAfterAsync"/>.
    /// </returns>
    public Task<ActiveFault> IsolateAsync(CancellationToken token = default) => _cluster.CutAsync(_addresses.Number, token);
}
