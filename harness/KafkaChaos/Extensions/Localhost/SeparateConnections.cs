using System.Net;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Runs;

namespace KafkaChaos.Extensions.Localhost;

/// <summary>Gives a test's clients ways to the cluster that can be cut, while nothing happens to the cluster itself.</summary>
/// <remarks>
/// Each connection has ports of its own for ZooKeeper. Those for Kafka are shared, because clients use the address
/// that a broker advertises, and a broker's listeners are fixed at its start.
/// </remarks>
/// <param name="topology">Of the cluster.</param>
/// <param name="user">The test's machine; null if it is this one.</param>
/// <param name="say">Takes a line of progress.</param>
internal sealed class SeparateConnections(Topology topology, LinkedMachine? user, Action<string> say) : IRunExtension
{
    private readonly Lock _lock = new();
    private readonly List<UserPort> _ports = [];
    private readonly Dictionary<string, UserPort> _brokers = [];
    private readonly RelayCut _ofKafka = new();
    private readonly List<RelayCut> _ofZooKeeper = [];
    private readonly Dictionary<int, int> _connectionByCut = [];
    private int _lastCut;
    private ICluster? _cluster;

    public async Task ReserveAsync(CancellationToken cancellationToken)
    {
        foreach (var broker in topology.Brokers)
        {
            _brokers[broker.Name] = await TakePortAsync(broker.Name, _ofKafka, cancellationToken);
        }
    }

    public Task<LaunchPlan> BeforeLaunchAsync(DockerRun docker, LaunchPlan plan, CancellationToken cancellationToken)
    {
        var ports = _brokers.ToDictionary(broker => broker.Key, broker => broker.Value.Number);
        return Task.FromResult(plan with { Topology = plan.Topology with { SeparatePorts = ports } });
    }

    public Task StartAsync(ICluster cluster, RunSetup setup, CancellationToken cancellationToken)
    {
        _cluster = cluster;
        foreach (var (broker, port) in _brokers)
        {
            port.LeadTo([new(IPEndPoint.Parse(cluster.Named(broker).Endpoint).Address, KafkaConfiguration.SeparatePort)]);
        }

        return Task.CompletedTask;
    }

    /// <summary>Opens one more. It lasts as long as the cluster.</summary>
    public async Task<ConnectionAddresses> OpenAsync()
    {
        var cluster = _cluster ?? throw new InvalidOperationException("The cluster has not been launched.");
        var (cut, servers) = (new RelayCut(), new List<string>());
        foreach (var server in cluster.Ensemble)
        {
            var port = await TakePortAsync(server.Name, cut, CancellationToken.None);
            port.LeadTo([IPEndPoint.Parse(server.Endpoint)]);

            // Some clients try only the first address of a name, and that of localhost may be IPv6's.
            servers.Add($"127.0.0.1:{port.Number}");
        }

        var brokers = cluster.Brokers.Select(broker => $"localhost:{_brokers[broker.Name].Number}");
        lock (_lock)
        {
            _ofZooKeeper.Add(cut);
            return new(_ofZooKeeper.Count, string.Join(',', brokers), string.Join(',', servers));
        }
    }

    /// <returns>The number of the cut, for <see cref="Heal"/>.</returns>
    public int Cut(int connection)
    {
        lock (_lock)
        {
            _connectionByCut[++_lastCut] = connection;
            _ofZooKeeper[connection - 1].IsOn = _ofKafka.IsOn = true;
            say($"the test's connection {connection} is cut off");
            return _lastCut;
        }
    }

    /// <summary>Ends a cut, unless it has ended. Others may still hold.</summary>
    public void Heal(int cut)
    {
        lock (_lock)
        {
            if (_connectionByCut.Remove(cut, out var connection))
            {
                _ofZooKeeper[connection - 1].IsOn = _connectionByCut.ContainsValue(connection);
                _ofKafka.IsOn = _connectionByCut.Count > 0;
                say($"a cut of the test's connection {connection} is healed");
            }
        }
    }

    public void HealAll()
    {
        lock (_lock)
        {
            _connectionByCut.Keys.ToList().ForEach(Heal);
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
        HealAll();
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
