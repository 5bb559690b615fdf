using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Finds what a runbook must know in the nodes' own settings. What they don't spell out stays unknown.</summary>
internal static class Deployments
{
    public static DeployedNode Unknown { get; } = new(null, new());

    public static DeployedNode Of(Server server) => WithService(AddressOf(server), server.Copies == 1 ? server : null);

    private static DeployedNode WithService(DeployedNode node, Server? server) =>
        node with { Address = node.Address with { Service = server?.Service ?? new() } };

    private static DeployedNode AddressOf(Server server)
    {
        if (server.Copies != 1)
        {
            return Unknown;
        }

        if (server.IsTemplate)
        {
            return OfInventory(server);
        }

        if (server.IsZooKeeper)
        {
            return new(Numbers.Count(server.Id), new() { Port = Port(server.Setting("clientPort")) });
        }

        var client = server.Role == NodeRole.Controller ? null : ClientListener(server)?.Address;
        var broker = new DeployedNode(Numbers.Count(server.Id), new() { Host = Host(client), Port = Port(client?.Port) });
        if (server.Role == NodeRole.Broker)
        {
            return broker;
        }

        var advertised = Listeners(server).FirstOrDefault(listener => listener.Name == Listener.OfControllers(server)[0])?.Address;

        // A script gives each pod of a set its id, so only its name finds it in the list.
        var listed = MemberLists.Voters(server.Setting("controller.quorum.voters")).FirstOrDefault(voter => server.Id is null
            ? server.IsPod && voter.Port.Length > 0 && voter.Host.Split('.')[0] == server.Name
            : voter.Id == server.Id);
        var node = WithVote(broker with { Id = broker.Id ?? Numbers.Count(listed?.Id) }, listed ?? advertised);
        return node with { Address = node.Address with { AdvertisedHost = Other(Host(advertised), node.Address.Host) } };
    }

    // No template tells its settings. A runbook's first checks show whether the cluster knows it as the inventory does.
    private static DeployedNode OfInventory(Server server)
    {
        var port = server.IsZooKeeper ? server.Setting("clientPort") : ClientListener(server)?.Address.Port;
        return new(Numbers.Count(server.ConfiguredId), new() { Host = Host(new("", server.Hosts[^1])), Port = Port(port) });
    }

    /// <summary>A controller of which only its entry in the list of voters is known.</summary>
    public static DeployedNode OfVoter(Member voter) => WithVote(new(Numbers.Count(voter.Id), new()), voter);

    /// <summary>Adds where the other voters reach a node.</summary>
    public static DeployedNode WithVote(DeployedNode node, Member? voter) => node with
    {
        Address = node.Address with
        {
            Host = Host(voter),
            QuorumPort = Port(voter?.Port),
            ClientHost = Other(node.Address.Host, Host(voter)),
        },
    };

    /// <param name="line">Its server line, best as another member has it.</param>
    /// <param name="own">Its own configuration; null if nobody knows which that is.</param>
    /// <param name="all">Those of all members.</param>
    public static DeployedNode OfMember(Member line, Server? own, IReadOnlyList<Server> all)
    {
        // Lists without ports are made up by our readers, and so are their ids.
        if (line.Port.Length == 0)
        {
            return WithService(own is { IsTemplate: true } ? OfInventory(own) : Unknown, own);
        }

        var ports = (own is null ? all : [own]).Select(server => server.Setting("clientPort")).Distinct().ToList();
        var bound = line.Client ?? MemberLists.Addresses(own?.Setting("clientPortAddress")).ElementAtOrDefault(0);
        return new(Numbers.Count(line.Id), new()
        {
            Host = Host(line),
            Port = Port(line.Client?.Port ?? (ports is [var common] ? common : null)),
            QuorumPort = Port(line.Port),
            ElectionPort = Port(line.ElectionPort),
            ClientHost = Host(bound),
            Service = own?.Service ?? new(),
        });
    }

    /// <summary>Takes a ZooKeeper's client port from the brokers' list, if nothing else has told it.</summary>
    public static FoundNode WithClientPort(FoundNode member, IEnumerable<Member> connect)
    {
        var address = member.Deployed.Address;
        return address.Port is null && connect.Where(entry => entry.Host == address.Host).ToList() is [var only]
            ? member with { Deployed = member.Deployed with { Address = address with { Port = Port(only.Port) } } }
            : member;
    }

    public static Deployment OfKafkas(IReadOnlyList<Server> kafkas)
    {
        var known = kafkas.Where(server => !server.IsTemplate).ToList();
        var connect = Expressions.Literal(
            known.Select(server => server.Setting("zookeeper.connect")).FirstOrDefault(text => text is not null));
        var chroot = MemberLists.PathOf(connect) is { Length: > 0 } path ? path : Deployment.NoChroot;
        return new()
        {
            Chroot = connect is not null && DeploymentReader.IsChroot(chroot) ? chroot : null,
            IsDynamic = connect is not null ? null
                : known.Exists(server => server.Setting("controller.quorum.voters") is not null) ? false
                : known.Exists(server => server.Setting("controller.quorum.bootstrap.servers") is not null) ? true
                : null,
            NeedsLogin = known.Exists(NeedsLogin),
        };
    }

    public static Deployment WithEnsemble(Deployment deployment, IReadOnlyList<Server> servers)
    {
        var lines = servers.SelectMany(server => server.Members).Where(line => line.Port.Length > 0).ToList();

        // A running ensemble gives its list a version only if it can be reconfigured.
        var isDynamic = servers.Any(server => server.Setting("reconfigEnabled")?.ToUpperInvariant() == "TRUE"
            || server.Setting("version") is not (null or "0"));
        return deployment with
        {
            IsDynamic = isDynamic || lines.Count > 0 ? isDynamic : null,
            HasPortsInServerLines = lines.Count > 0 ? lines.TrueForAll(line => line.Client is not null) : null,
        };
    }

    /// <summary>A StatefulSet starts a deleted pod again, with the image and the settings that the set has by then.</summary>
    public static NodeService OfPod(string pod, string set, string? space)
    {
        const string Manual = """'{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'""";
        var kubectl = space is null ? "kubectl" : $"kubectl --namespace {ShellText.Quoted(space)}";
        return new()
        {
            Replace = $"{kubectl} patch statefulset {ShellText.Quoted(set)} --patch {Manual}",
            Restart = $"{kubectl} delete pod {ShellText.Quoted(pod)}",
        };
    }

    public static string? Host(Member? address) =>
        address is { IsAnywhere: false } && DeployedNodeReader.IsHost(address.Host) ? address.Host : null;

    private static int? Port(string? text) => ushort.TryParse(text, out var port) && port > 0 ? port : null;

    private static string? Other(string? host, string? usual) => host == usual ? null : host;

    private static bool NeedsLogin(Server server)
    {
        var name = ClientListener(server)?.Name ?? "";
        var mapped = server.Items("listener.security.protocol.map")
            .FirstOrDefault(entry => entry.StartsWith($"{name}:", StringComparison.Ordinal));
        return (mapped?[(name.Length + 1)..] ?? name) is "SSL" or "SASL_SSL" or "SASL_PLAINTEXT";
    }

    private static Listener? ClientListener(Server server) => Listeners(server)
        .Where(listener => !Listener.OfControllers(server).Contains(listener.Name))
        .MinBy(listener => listener.Address.IsLocal);

    private static IEnumerable<Listener> Listeners(Server server) =>
        Listener.Of(server, Listener.Advertised).Concat(Listener.Of(server, Listener.Bound)).DistinctBy(listener => listener.Name);
}
