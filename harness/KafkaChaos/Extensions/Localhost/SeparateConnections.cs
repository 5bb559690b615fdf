using System.Net;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Runs;

namespace KafkaChaos.Extensions.Localhost;

/// <summary>The ports of one of a test's connections.</summary>
/// <param name="Number">From 1.</param>
/// <param name="Bootstrap">One for each broker.</param>
/// <param name="ZooKeeper">One for each server.</param>
internal sealed record SeparateConnection(int Number, IReadOnlyList<UserPort> Bootstrap, IReadOnlyList<UserPort> ZooKeeper)
{
    /// <summary>Together, these cut it off.</summary>
    public IEnumerable<RelayCut> Relays => Bootstrap.Concat(ZooKeeper).Select(port => port.Cut).Distinct();

    public bool HadClient => Bootstrap.Concat(ZooKeeper).Any(port => port.HadClient);

    /// <summary>How many sockets Kafka's clients have opened to bootstrap.</summary>
    public int KafkaSockets => Bootstrap.Sum(port => port.Clients);

    // Some ZooKeeper clients try only the first address of a name, and that of localhost may be IPv6's.
    public ConnectionAddresses Addresses => new(
        Number,
        string.Join(',', Bootstrap.Select(port => $"localhost:{port.Number}")),
        string.Join(',', ZooKeeper.Select(port => $"127.0.0.1:{port.Number}")));
}

/// <summary>Gives a test's clients ways to the cluster that can be cut, while nothing happens to the cluster itself.</summary>
/// <remarks>
/// Each connection has ports of its own, which show whether a client uses it. Kafka's clients go on to shared ones,
/// because they use the address that a broker advertises, and a broker's listeners are fixed at its start.
/// </remarks>
/// <param name="topology">Of the cluster.</param>
/// <param name="user">The test's machine; null if it is this one.</param>
internal sealed class SeparateConnections(Topology topology, LinkedMachine? user) : IRunExtension
{
    private readonly Lock _lock = new();
    private readonly List<UserPort> _ports = [];
    private readonly Dictionary<string, UserPort> _advertised = [];
    private readonly RelayCut _ofKafka = new();
    private readonly List<SeparateConnection> _opened = [];
    private ICluster? _cluster;

    /// <summary>In the order of their numbers.</summary>
    public IReadOnlyList<SeparateConnection> Opened
    {
        get
        {
            lock (_lock)
            {
                return [.. _opened];
            }
        }
    }

    public async Task ReserveAsync(CancellationToken cancellationToken)
    {
        foreach (var broker in topology.Brokers)
        {
            _advertised[broker.Name] = await TakePortAsync(broker.Name, _ofKafka, cancellationToken);
        }
    }

    public Task<LaunchPlan> BeforeLaunchAsync(DockerRun docker, LaunchPlan plan, CancellationToken cancellationToken)
    {
        var ports = _advertised.ToDictionary(broker => broker.Key, broker => broker.Value.Number);
        return Task.FromResult(plan with { Topology = plan.Topology with { SeparatePorts = ports } });
    }

    public Task StartAsync(ICluster cluster, RunSetup setup, CancellationToken cancellationToken)
    {
        _cluster = cluster;
        foreach (var (broker, port) in _advertised)
        {
            port.LeadTo([ListenerOf(cluster.Named(broker))]);
        }

        return Task.CompletedTask;
    }

    /// <summary>Opens one more. It lasts as long as the cluster.</summary>
    public async Task<ConnectionAddresses> OpenAsync()
    {
        var cluster = _cluster ?? throw new InvalidOperationException("The cluster has not been launched.");
        var bootstrap = await OpenPortsAsync(cluster.Brokers, ListenerOf, _ofKafka);
        var zooKeeper = await OpenPortsAsync(cluster.Ensemble, server => IPEndPoint.Parse(server.Endpoint), new RelayCut());
        lock (_lock)
        {
            _opened.Add(new(_opened.Count + 1, bootstrap, zooKeeper));
            return _opened[^1].Addresses;
        }
    }

    public async ValueTask DisposeAsync()
    {
        UserPort[] open;
        lock (_lock)
        {
            open = [.. _ports];
            _ports.Clear();
        }

        await Task.WhenAll(open.Select(port => port.CloseAsync()));
    }

    private static IPEndPoint ListenerOf(INode broker) =>
        new(IPEndPoint.Parse(broker.Endpoint).Address, KafkaConfiguration.SeparatePort);

    private async Task<List<UserPort>> OpenPortsAsync(IEnumerable<INode> nodes, Func<INode, IPEndPoint> addressOf, RelayCut cut)
    {
        var ports = new List<UserPort>();
        foreach (var node in nodes)
        {
            var port = await TakePortAsync(node.Name, cut, CancellationToken.None);
            port.LeadTo([addressOf(node)]);
            ports.Add(port);
        }

        return ports;
    }

    private async Task<UserPort> TakePortAsync(string node, RelayCut cut, CancellationToken cancellationToken)
    {
        var port = await UserPort.TakeAsync(0, node, user, cancellationToken);
        port.Cut = cut;
        lock (_lock)
        {
            _ports.Add(port);
        }

        return port;
    }
}
