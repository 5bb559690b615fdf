using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>The only source of the ids and addresses in a runbook: what the topology says, or else a placeholder.</summary>
internal sealed class MoveFacts(MoveRequest request, MovedNodes nodes)
{
    /// <summary>The configuration file of the node on which a command runs, as a word of a shell.</summary>
    public static string Config { get; } = Placeholder.Quoted(Placeholder.For(Placeholder.Config));

    /// <summary>Prints the data folder of the ZooKeeper on which it runs.</summary>
    public static string DataDir { get; } = $"sed -n 's/^ *dataDir *= *//p' {Config}";

    /// <summary>The file with the ids of the Kafka node on which a command runs, as a word of a shell.</summary>
    /// <remarks>If a file has both keys, Kafka takes log.dirs.</remarks>
    public static string MetaProperties { get; } =
        $"\"$(sed -nE 's/^ *log\\.(dirs?) *= *([^,]*).*/\\1=\\2/p' {Config}"
        + " | LC_ALL=C sort | tail -1 | cut -d= -f2-)/meta.properties\"";

    /// <summary>How many of the staying nodes a tool is given.</summary>
    public int AskedNodes { get; init; } = 1;

    public MoveRequest Request => request;

    public MovedNodes Nodes => nodes;

    public Deployment Deployment => request.Today.Deployment;

    public bool IsKRaft => request.Today.IsKRaft;

    public bool NeedsLogin => Deployment.NeedsLogin || request.Today.Security is not null;

    public string Chroot => Deployment.Chroot ?? Placeholder.For(Placeholder.Chroot);

    /// <summary>Brokers of which one runs in every stage.</summary>
    public string Bootstrap => string.Join(',', Lasting(node => node.IsBroker).Select(ClientEndpoint));

    /// <summary>Controllers of which one runs in every stage.</summary>
    public string Controllers => string.Join(',', Lasting(node => node.IsController).Select(QuorumEndpoint));

    /// <summary>The line by which Kafka's nodes find the old voters and the new ones.</summary>
    public string QuorumSetting
    {
        get
        {
            var controllers = string.Join(',', nodes.All.Where(node => node.IsController).Select(QuorumEndpoint));
            var ensemble = string.Join(',', nodes.All.Where(node => node.Kind == NodeKind.ZooKeeper).Select(ClientEndpoint));
            return IsKRaft
                ? $"controller.quorum.bootstrap.servers={controllers}"
                : $"zookeeper.connect={ensemble}{(Chroot == Deployment.NoChroot ? "" : Chroot)}";
        }
    }

    public static string IdOf(Node node) => node.ExistingId is { } id ? $"{id}" : Placeholder.For(Placeholder.IdOf(node));

    public static string HostOf(Node node) => node.Address.Host ?? Placeholder.For(Placeholder.HostOf(node, forClients: false));

    public static string ClientHostOf(Node node) =>
        node.Address.ClientHost ?? node.Address.Host ?? Placeholder.For(Placeholder.HostOf(node, forClients: true));

    public static string ClientPortOf(Node node) =>
        Port(node.Address.Port, node.IsBroker ? Placeholder.BrokerPort : Placeholder.ZooKeeperPort);

    public static string QuorumPortOf(Node node) =>
        Port(node.Address.QuorumPort, node.IsController ? Placeholder.ControllerPort : Placeholder.QuorumPort);

    public static string ClientEndpoint(Node node) => Endpoint(ClientHostOf(node), ClientPortOf(node));

    public static string QuorumEndpoint(Node node) => Endpoint(HostOf(node), QuorumPortOf(node));

    /// <summary>A ZooKeeper's line without its client port, as the ensemble lists it.</summary>
    public static string ServerLine(Node member) =>
        $"server.{IdOf(member)}={QuorumEndpoint(member)}:{Port(member.Address.ElectionPort, Placeholder.ElectionPort)}"
        + (member.CanVote ? ":participant" : ":observer");

    /// <summary>Names nodes, with their hosts where the name doesn't tell those.</summary>
    public static string Labels(params IEnumerable<Node> named) => Names.And(named.Select(node =>
        node.Address.Host is { } host && !$"{host}.".StartsWith($"{node.Name}.", StringComparison.OrdinalIgnoreCase)
            ? $"{node.Name} ({host})"
            : node.Name));

    /// <summary>A command for some nodes, with the path of their file if they are known to have the same.</summary>
    public static string On(IEnumerable<Node> nodes, string line) =>
        nodes.Select(node => node.Address.Service.ConfigFile).Distinct().ToList() is [['/', .., not '/'] path]
            ? line.Replace(Config, ShellText.Quoted(path), StringComparison.Ordinal)
            : line;

    /// <summary>A call as a line of a shell, with the login that the cluster needs.</summary>
    public string Line(ToolCall call)
    {
        var file = call.Arguments.Contains(ToolCall.ByBroker) ? Placeholder.ClientConfig : Placeholder.ControllerClientConfig;
        return $"{(NeedsLogin ? call.WithLogin(Placeholder.For(file)) : call)}";
    }

    /// <summary>The line that has a tool ask the brokers, or the controllers of a cluster without any.</summary>
    public string Ask(KafkaTool tool, params IReadOnlyList<string> arguments) => Line(request.Today.Brokers.Any()
        ? new(tool, [ToolCall.ByBroker, Bootstrap, .. arguments])
        : new(tool, [ToolCall.ByController, Controllers, .. arguments]));

    private static string Port(int? known, string variable) => known is null ? Placeholder.For(variable) : $"{known}";

    private static string Endpoint(string host, string port) =>
        Uri.CheckHostName(host) == UriHostNameType.IPv6 ? $"[{host}]:{port}" : $"{host}:{port}";

    private IEnumerable<Node> Lasting(Func<Node, bool> fits) => nodes.Staying.Any(fits)
        ? nodes.Staying.Where(fits).Take(AskedNodes)
        : nodes.All.Where(fits);
}
