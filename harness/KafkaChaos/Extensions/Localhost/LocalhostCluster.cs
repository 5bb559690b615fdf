using System.Globalization;
using System.Net;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Services;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Localhost;

/// <summary>Makes a run's cluster stand in for a developer's broker on <c>localhost</c>, beside their other services.</summary>
/// <remarks>
/// Where clients reach the nodes' own addresses, only their first connection is passed on. On a
/// <see cref="LinkedMachine"/>, each broker also gets a port, and a listener that advertises it. So it does for a
/// service's commands on the host, whose connections must be found and broken off, and which so learn no node's address.
/// </remarks>
internal sealed class LocalhostCluster : IDisposable
{
    private const int MaxReplicas = 3;

    private readonly LinkedMachine? _user;
    private readonly List<UserPort> _taken = [];
    private readonly List<UserPort> _bootstrap = [];
    private readonly List<UserPort> _zooKeeper = [];
    private readonly Dictionary<string, UserPort> _brokers = [];
    private readonly Dictionary<string, UserPort> _servers = [];
    private readonly List<(PublishedPort Published, UserPort Port)> _services = [];
    private ICluster? _cluster;
    private StackContainers? _containers;

    private LocalhostCluster(ComposeProject? stack, LinkedMachine? user) => (Stack, _user) = (stack, user);

    /// <summary>Null without a Compose file.</summary>
    public ComposeProject? Stack { get; }

    /// <summary>All ports that lead to a broker.</summary>
    public IReadOnlyList<int> KafkaPorts => [.. _bootstrap.Concat(_brokers.Values).Select(port => port.Number)];

    /// <summary>Whether any client has come to one of them.</summary>
    public bool HadKafkaClient => _bootstrap.Exists(port => port.HadClient);

    /// <summary>A client's <c>bootstrap.servers</c>; empty without brokers.</summary>
    public string Bootstrap => Addresses(_bootstrap.Take(1));

    /// <summary>ZooKeeper's connect string, once the cluster is launched; empty on KRaft.</summary>
    /// <remarks>Some clients try only the first address of a name, and that of <c>localhost</c> may be IPv6's.</remarks>
    public string ZooKeeperConnect => _user is null
        ? _cluster!.ZooKeeperConnect
        : string.Join(',', _servers.Values.Select(port => $"127.0.0.1:{port.Number}"));

    /// <summary>Whether a topic is created on first use, unless the topology says otherwise.</summary>
    public bool CreatesTopics { get; set; } = true;

    /// <summary>What the user should know about the ports, a sentence each.</summary>
    public IEnumerable<string> Notes
    {
        get
        {
            yield return _bootstrap.Count > 0 ? $"Kafka is at {Addresses(_bootstrap)}." : $"ZooKeeper is at {ZooKeeperConnect}.";
            foreach (var service in _services.GroupBy(service => service.Published.Service.Name, service => service.Port))
            {
                yield return $"{service.Key} is at {Addresses(service)}.";
            }

            foreach (var port in Stack?.Ports.OfServices.Where(port => !port.IsTcp) ?? [])
            {
                yield return $"Port {port.Target} of {port.Service.Name} isn't published, because only TCP is passed on.";
            }

            if (_user is not null)
            {
                yield return "Connections go through Docker's API. A broker without power is silent, but its port still "
                    + "accepts connections. A killed broker resets them, where it would refuse them.";
            }
        }
    }

    /// <summary>Takes all ports, so that nothing starts if one is missing.</summary>
    /// <param name="topology">Of the cluster.</param>
    /// <param name="stack">Null without a Compose file.</param>
    /// <param name="port">For Kafka, in place of the file's or the usual one; 0 for any that is free.</param>
    /// <param name="user">The user's machine; null if it is this one.</param>
    /// <param name="cancellationToken">Ends the wait for that machine.</param>
    /// <exception cref="EnvironmentException">A port is taken.</exception>
    public static async Task<LocalhostCluster> TakeAsync(
        Topology topology, ComposeProject? stack, int? port, LinkedMachine? user, CancellationToken cancellationToken)
    {
        var localhost = new LocalhostCluster(stack, user);
        try
        {
            await localhost.TakePortsAsync(topology, port, cancellationToken);
            return localhost;
        }
        catch
        {
            await localhost.CloseAsync();
            throw;
        }
    }

    /// <summary>The topology to launch: it creates topics on first use, unless its own settings say otherwise.</summary>
    public Topology Adapt(Topology topology)
    {
        if (topology.Kafka is not { } kafka)
        {
            return topology;
        }

        var replicas = Math.Min(MaxReplicas, topology.AtLaunch.Brokers.Count());
        var settings = new Dictionary<string, string>
        {
            ["auto.create.topics.enable"] = "true",
            ["default.replication.factor"] = NodeConfiguration.Text(replicas),
        };
        return topology with
        {
            Kafka = CreatesTopics ? kafka with { Settings = Defaults.Over(settings, kafka.Settings) } : kafka,
            LocalhostPorts = _brokers.ToDictionary(broker => broker.Key, broker => broker.Value.Number),
        };
    }

    /// <summary>The run calls this when the nodes and the services have their addresses.</summary>
    public void Attach(ICluster cluster, StackContainers? containers) => (_cluster, _containers) = (cluster, containers);

    /// <summary>Lets clients in and starts the services. Call it when the cluster is ready.</summary>
    /// <param name="logs">The folder that gets the services' logs.</param>
    /// <param name="cancellationToken">Ends the wait for the services.</param>
    /// <exception cref="EnvironmentException">A service could not be started.</exception>
    public Task OpenAsync(string logs, CancellationToken cancellationToken)
    {
        var cluster = _cluster ?? throw new InvalidOperationException("The cluster has not been launched.");
        Open(cluster, service => _containers!.AddressOf(service));
        return _containers?.StartAsync(logs, cancellationToken) ?? Task.CompletedTask;
    }

    /// <summary>Lets clients in. Call it when the cluster is ready.</summary>
    /// <param name="cluster">Whose nodes have their addresses.</param>
    /// <param name="addressOf">Of each service that publishes a port.</param>
    public void Open(ICluster cluster, Func<ComposeEntry, string> addressOf)
    {
        foreach (var port in _bootstrap)
        {
            var route = KafkaRoute.To(logins => Stack?.Ports.LoginAtPublished(port.Number, logins), Stack?.Logins, cluster.Topology);
            port.LeadTo(route.From(cluster.AllBrokers.Select(ListenerOf)));
        }

        _zooKeeper.ForEach(port => port.LeadTo(cluster.Ensemble.Select(node => IPEndPoint.Parse(node.Endpoint))));
        foreach (var (key, broker, listener) in ListenersOf(cluster.Topology).Where(_ => _brokers.Count > 0))
        {
            _brokers[key].LeadTo(new KafkaRoute(listener).From([ListenerOf(cluster.Named(broker))]));
        }

        foreach (var (server, port) in _servers)
        {
            port.LeadTo([IPEndPoint.Parse(cluster.Named(server).Endpoint)]);
        }

        foreach (var (published, port) in _services)
        {
            port.LeadTo([new(IPAddress.Parse(addressOf(published.Service)), published.Target)]);
        }
    }

    /// <summary>Where the user's clients reach one node; null if they use its own address.</summary>
    public string? AddressOf(string node) => _servers.TryGetValue(node, out var server)
        ? $"127.0.0.1:{server.Number}"
        : _brokers.TryGetValue(node, out var broker) ? Addresses([broker]) : null;

    /// <summary>Breaks off all connections, so that nothing which is still under way arrives.</summary>
    public void ResetConnections() => _taken.ForEach(port => port.ResetConnections());

    /// <summary>Lets the user reach a port of this program's own loopback interface.</summary>
    /// <returns>Its number on the user's machine.</returns>
    public async Task<int> ShareAsync(int port, CancellationToken cancellationToken)
    {
        if (_user is null)
        {
            return port;
        }

        var shared = await TakeAsync(0, "KafkaChaos", cancellationToken);
        shared.LeadTo([new(IPAddress.Loopback, port)]);
        return shared.Number;
    }

    /// <summary>Returns when the ports are free for the next run, also on a linked machine.</summary>
    public Task CloseAsync() => Task.WhenAll(_taken.Select(port => port.CloseAsync()));

    public void Dispose() => _taken.ForEach(port => port.Dispose());

    private static string Addresses(IEnumerable<UserPort> ports) =>
        string.Join(", ", ports.Select(port => $"localhost:{port.Number}"));

    // Each broker has the listener in plaintext, which is null here, and the team's with SASL.
    private IEnumerable<(string Key, string Broker, LoginListener? Listener)> ListenersOf(Topology topology) =>
        from broker in topology.Brokers
        from listener in (Stack?.Logins?.On(topology)?.Listeners ?? []).Prepend<LoginListener?>(null)
        select (listener?.KeyOn(broker.Name) ?? broker.Name, broker.Name, listener);

    // A broker tells each client of the listener by which that client came.
    private IPEndPoint ListenerOf(INode broker)
    {
        var own = IPEndPoint.Parse(broker.Endpoint);
        return _brokers.Count == 0 ? own : new(own.Address, KafkaConfiguration.LocalhostPort);
    }

    private async Task TakePortsAsync(Topology topology, int? chosen, CancellationToken cancellationToken)
    {
        var published = (Stack?.Ports.OfKafka ?? []).Select(port => port.Number)
            .Union((Stack?.Brokers ?? []).Select(broker => int.Parse(broker.Split(':')[^1], CultureInfo.InvariantCulture)))
            .DefaultIfEmpty(NodeConfiguration.KafkaPort);
        var ofKafka = chosen is { } only ? [only] : published;
        foreach (var number in ofKafka.Where(_ => topology.Brokers.Any()))
        {
            _bootstrap.Add(await TakeAsync(number, "Kafka", cancellationToken));
        }

        foreach (var port in Stack?.Ports.OfZooKeeper.Where(_ => topology.Ensemble.Any()) ?? [])
        {
            _zooKeeper.Add(await TakeAsync(port.Number, "ZooKeeper", cancellationToken));
        }

        foreach (var port in Stack?.Ports.OfServices.Where(port => port.IsTcp) ?? [])
        {
            _services.Add((port, await TakeAsync(port.Number, $"the service {port.Service.Name}", cancellationToken)));
        }

        foreach (var server in topology.Ensemble.Where(_ => _user is not null))
        {
            _servers[server.Name] = await TakeAsync(0, server.Name, cancellationToken);
        }

        var relaysBrokers = _user is not null || Stack is ServiceProject;
        foreach (var (key, _, _) in ListenersOf(topology).Where(_ => relaysBrokers))
        {
            _brokers[key] = await TakeAsync(0, key, cancellationToken);
        }
    }

    private async Task<UserPort> TakeAsync(int number, string purpose, CancellationToken cancellationToken)
    {
        var port = await UserPort.TakeAsync(number, purpose, _user, cancellationToken);
        _taken.Add(port);
        return port;
    }
}
