using DotNet.Testcontainers.Containers;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Starts the containers of a topology, and waits for no node to get ready.</summary>
/// <remarks>
/// Each node has two containers. Its sandbox holds its address, and outlives the one with its process.
/// All sandboxes start at once. The voters' processes follow, and then the others. After a failure, what was started
/// stays until the run's cleanup removes it by its label.
/// </remarks>
internal sealed class ClusterLaunch
{
    // A controller stands for election within 2 s. One that is further ahead asks for the others' votes as they come up.
    private static readonly TimeSpan HeadStart = TimeSpan.FromSeconds(3);

    private readonly RunHosts _hosts;
    private readonly RunNetwork _network;
    private readonly RunIdentity _run;
    private readonly RunLock _lock;
    private readonly NodeExporter? _exporter;
    private readonly Topology _topology;
    private readonly ClusterLogins? _logins;
    private readonly Dictionary<string, string> _addresses;
    private readonly Dictionary<DockerEngine, Sandboxes> _sandboxes;

    public ClusterLaunch(LaunchPlan plan, RunHosts hosts, RunNetwork network, RunIdentity run, RunLock held)
    {
        (_hosts, _network, _run, _lock, _exporter) = (hosts, network, run, held, plan.Exporter);
        _addresses = plan.Topology.Nodes.Index().ToDictionary(node => node.Item.HostName, node => network.Address(node.Index));

        // The layout of a cluster that exists can be launched, too. It then gets the defaults of a run.
        _topology = EnsembleSecurity.WithSecrets(plan.Topology with { Exists = false }, _addresses);
        var kafkas = _topology.Nodes.Where(node => node.Kind == NodeKind.Kafka)
            .Select(node => KeyValuePair.Create(node.HostName, _addresses[node.HostName]));
        _logins = _topology.Security is { } security ? new(security, kafkas) : null;
        _sandboxes = hosts.All.ToDictionary(
            host => host.Engine,
            host => new Sandboxes(host.Engine, run, network, _addresses) { AreSealed = Sandboxes.MustSeal(_topology) });
    }

    public required IReadOnlyDictionary<Release, NodeImage> Images { get; init; }

    /// <summary>The volume of each node that has one. The others keep their data in their containers.</summary>
    public required IReadOnlyDictionary<string, string> Disks { get; init; }

    /// <summary>Gets a copy of each node's configuration.</summary>
    public required string Folder { get; init; }

    /// <summary>They are left out of those copies.</summary>
    public KnownSecrets Secrets { get; init; } = new();

    /// <exception cref="EnvironmentException">The engine refused a container.</exception>
    public async Task<Cluster> RunAsync(CancellationToken token)
    {
        var launched = DateTimeOffset.UtcNow;

        // 1. Start the voter that shall lead, if the topology names one, and then the other voters.
        var voters = Start(_topology.Members.Where(node => node.StartsFirst), after: Task.CompletedTask);
        var headStart = voters is [var favorite] ? GiveHeadStartAsync(favorite, token) : Task.CompletedTask;
        voters.AddRange(Start(_topology.Members.Where(node => !node.StartsFirst), after: headStart));

        // 2. Start the brokers. Earlier, they would take the voters' cores, and back off when they find no voter.
        var others = Start(_topology.Nodes.Except(_topology.Members), after: WriteUsersAsync(voters, token));

        var nodes = (await Task.WhenAll([.. voters, .. others])).ToDictionary(node => node.Node);
        return new Cluster(_run, launched, _topology, [.. _topology.Nodes.Select(node => nodes[node])], _network.Gateway)
        {
            LinkRefusal = _sandboxes.Values.Select(sandboxes => sandboxes.Refusal).OfType<string>().FirstOrDefault(),
            Logins = _logins,
        };

        List<Task<ClusterNode>> Start(IEnumerable<Node> some, Task after) =>
            [.. some.Select(node => StartAsync(node, after, token))];
    }

    private static async Task GiveHeadStartAsync(Task started, CancellationToken token)
    {
        await started;
        await Task.Delay(HeadStart, token);
    }

    private async Task WriteUsersAsync(IEnumerable<Task> voters, CancellationToken token)
    {
        await Task.WhenAll(voters);
        var servers = _topology.AtLaunch.Ensemble.Select(node => $"{_addresses[node.HostName]}:{NodeConfiguration.ZooKeeperPort}");
        await ZooKeeperUsers.WriteAsync(string.Join(',', servers), _topology, _logins, token);
    }

    private async Task<ClusterNode> StartAsync(Node node, Task after, CancellationToken token)
    {
        var image = Images[_topology.ReleaseOf(node)];
        var place = await StartSandboxAsync(node, image, token);
        await after;
        token.ThrowIfCancellationRequested();
        place.Configuration(image).WriteTo(Path.Combine(Folder, node.Name), Secrets);
        if (node.IsSpare)
        {
            return NodeAt(place, image, container: null);
        }

        var process = (place with { IsOfLaunch = true }).Container(image, 1);
        await NodeContainers.StartAsync(node, process);
        return NodeAt(place, image, process.Id);
    }

    private async Task<NodePlace> StartSandboxAsync(Node node, NodeImage image, CancellationToken token)
    {
        var (engine, site) = (_hosts.Of(node), _topology.DomainOf(node));
        var labels = new Dictionary<string, string>(_run.Labels(_lock))
        {
            [RunIdentity.DomainLabel] = site,
            [RunIdentity.ZoneLabel] = node.Zone,
        };
        var sandbox = await _sandboxes[engine].StartAsync(node, image, labels, token);
        var group = ControlGroups.ParentOf(_run, site, node.Zone, engine.SystemdDriver);
        var disk = Disks.GetValueOrDefault(node.Name);
        return new(engine, node, _topology, _addresses[node.HostName], sandbox.Id, group, disk, labels, _run)
        {
            Exporter = _exporter,
            Logins = _logins,
        };
    }

    private ClusterNode NodeAt(NodePlace place, NodeImage image, string? container)
    {
        var isSystemd = place.Engine.SystemdDriver;
        var zoneGroup = ControlGroups.PathOf(place.ControlGroup, isSystemd);
        var sandboxes = ControlGroups.PathOf(_sandboxes[place.Engine].ControlGroup, isSystemd);
        var sandboxGroup = ControlGroups.OfContainer(sandboxes, place.Sandbox, isSystemd);
        ClusterNode? node = null;
        node = new(place.Engine, place.Node, place.Address, container, image, Replace, zoneGroup, sandboxGroup)
        {
            Sandbox = place.Sandbox,
        };
        return node;

        IContainer Replace(Node configured, NodeImage other, int number)
        {
            var next = place with { Node = configured, Address = node!.CurrentAddress };

            // The run's folder shows each file that a runbook has made.
            if (_topology.FollowsUpgradeRunbook)
            {
                next.Configuration(other).WriteTo(Path.Combine(Folder, place.Node.Name, number == 1 ? "" : $"{number}"), Secrets);
            }

            return next.Container(other, number);
        }
    }
}
