using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>The rights that a team's nodes must have today, for the users as which a rehearsal's nodes log in.</summary>
/// <remarks>
/// Brokers on ZooKeeper get the least that works: one ACL. So a runbook can't rely on their being super users. KRaft's
/// nodes must be super users to vote, and a plug-in keeps its ACLs where we can't write them.
/// </remarks>
internal static class NodeRights
{
    public const string Anonymous = "User:ANONYMOUS";

    /// <summary>Those of a node's first file. A new controller begins with the first broker's.</summary>
    public static BrokerListeners ListenersAtLaunch(Topology topology, Node node) => BrokerListeners.In(
        (topology.NodeNamed(node.Name).Installation ?? topology.Brokers.First().Installation!).Settings);

    public static IEnumerable<string> SuperUsers(Topology topology) =>
        HasAclsInZooKeeper(topology) ? [] : Principals(topology);

    /// <summary>Those who need the right ClusterAction before the first broker starts.</summary>
    public static List<string> WithAcl(Topology topology)
    {
        // A first ACL on the cluster would end what that setting allows.
        var allowsAll = EnsembleSettings.IsTrue(SettingOf(topology, "allow.everyone.if.no.acl.found"));
        return HasAclsInZooKeeper(topology) && !allowsAll ? [.. Principals(topology)] : [];
    }

    /// <summary>As whom nodes log in with a certificate.</summary>
    public static IEnumerable<string> Certified(Topology topology, IEnumerable<Node> nodes) =>
        topology.Security is { Encrypts: true } ? nodes.Select(node => ClusterLogins.CertifiedAs(node.HostName)) : [Anonymous];

    private static string? SettingOf(Topology topology, string key) =>
        topology.Brokers.FirstOrDefault()?.Installation?.Settings.GetValueOrDefault(key);

    private static bool HasAclsInZooKeeper(Topology topology) =>
        !topology.IsKRaft && SettingOf(topology, MigrationSettings.Authorizer) is var name
        && (MigrationSettings.NeedsZooKeeper(name) || name == ReplacedSettings.StandInAuthorizer);

    private static IEnumerable<string> Principals(Topology topology)
    {
        var nodes = topology.AtLaunch.Nodes.Where(node => node.Kind == NodeKind.Kafka).ToList();
        return nodes.SelectMany(OnItsListeners).Distinct();

        IEnumerable<string> OnItsListeners(Node node)
        {
            var listeners = ListenersAtLaunch(topology, node);
            string?[] names =
            [
                node.IsBroker ? listeners.InterBroker : null,
                node.IsController ? listeners.OfControllers.First() : null,
                SettingOf(topology, MigrationSettings.ControlPlane),
            ];
            return names.OfType<string>().SelectMany(name => On(name, listeners));
        }

        IEnumerable<string> On(string listener, BrokerListeners listeners)
        {
            var hasPassword = BrokerListeners.IsSasl(listeners.ProtocolOf(listener)) && topology.Security is not null;
            return listeners.LogsInByCertificate(listener)
                ? Certified(topology, nodes)
                : [hasPassword ? $"User:{ClusterLogins.BrokerUser}" : Anonymous];
        }
    }
}
