using System.Net;
using Docker.DotNet.Models;
using KafkaChaos.Agents;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Gives each container of a service a sandbox, from which it reaches the others, the cluster, and no more.</summary>
internal sealed class ServiceNetwork(DockerEngine engine, ComposeProject project, RunIdentity run, RunLock held)
{
    // The packet rules of faults and the distances between sites cover the forwarder, because it is in the sandbox.
    private static readonly string Loopback = IPAddress.Loopback.ToString();

    private readonly ExpectedAddresses _expected = new(project);

    /// <summary>By the name of the container that each is for.</summary>
    public IReadOnlyDictionary<string, ClientSandbox> Places { get; private set; } =
        new Dictionary<string, ClientSandbox>();

    /// <summary>The ports on each sandbox's loopback interface that lead to the cluster.</summary>
    public IEnumerable<int> ForwardedPorts => _expected.KafkaPorts.Concat(_expected.ZooKeeperPorts);

    /// <summary>From which the connections of commands on the user's machine come.</summary>
    public string HostAddress { get; private set; } = "";

    public string AddressOf(ComposeEntry service) => Places[service.NetworkOwner ?? service.Name].Address;

    public async Task LinkAsync(Cluster cluster, RunNetwork network, CancellationToken cancellationToken)
    {
        HostAddress = cluster.ClientAddress;
        var owners = project.Containers
            .Select(container => container.Entry.NetworkOwner ?? container.Name)
            .Distinct()
            .ToList();
        var places = owners.ConvertAll(owner => new ClientPlace($"{owner}.service", project.ZoneOf(owner))
        {
            Aliases = [.. project.Started.Where(entry => (entry.NetworkOwner ?? entry.Name) == owner)
                .SelectMany(project.HostNamesOf)],
        });
        var isOpen = project.Allowed.Contains(ServiceConsent.Network);
        var names = _expected.Hosts.Select(host => (host, Loopback)).Concat(isOpen ? ExtraHosts() : []);
        // Docker gives a second network only to a container that it has linked itself.
        var linked = await cluster.Clients!.AddAsync(
            places, isOpen ? network with { Bridge = null } : network, cluster.Nodes, names, cancellationToken);
        Places = owners.Zip(linked).ToDictionary();
        foreach (var sandbox in linked.Where(_ => isOpen))
        {
            await engine.Client.Networks.ConnectNetworkAsync("bridge", new() { Container = sandbox.Id }, cancellationToken);
        }

        await Task.WhenAll(owners.Select(owner => ForwardAsync(owner, RoutesOf(owner, cluster), cancellationToken)));
    }

    public string ModeOf(string container) => $"container:{Places[container].Id}";

    private static string Route(int port, IEnumerable<string> servers) => $"{Loopback}:{port}={string.Join(',', servers)}";

    private List<string> RoutesOf(string owner, ICluster cluster) =>
    [
        .. _expected.KafkaPorts.Select(port => RouteToKafka(port, cluster)),
        .. JobRoutes(owner, cluster),
        .. _expected.ZooKeeperPorts.Select(port => Route(port, cluster.Ensemble.Select(server => server.Endpoint))),
        .. PublishedRoutes(owner),
    ];

    private string RouteToKafka(int port, ICluster cluster)
    {
        var route = KafkaRoute.To(logins => project.Ports.LoginAtInner(port, logins), project.Logins, cluster.Topology);
        var brokers = route.From(cluster.AllBrokers.Select(broker => IPEndPoint.Parse(broker.Endpoint)));
        return Route(port, brokers.Select(broker => $"{broker}"));
    }

    private IEnumerable<string> JobRoutes(string owner, ICluster cluster) =>
        project.TopicJobs.Any(job => (job.NetworkOwner ?? job.Name) == owner)
            ? [Route(TopicToolShim.Port, cluster.AllBrokers.Select(broker => broker.Endpoint))]
            : [];

    // An image that stands in for a program on the developer's machine finds the other services as that program would.
    private IEnumerable<string> PublishedRoutes(string owner) =>
        from port in project is ServiceProject tested && tested.Service.InstanceNames.Contains(owner) ? tested.PortsForImage : []
        where !ForwardedPorts.Contains(port.Number)
        select $"{PortForwarder.Plain}{Loopback}:{port.Number}={AddressOf(port.Service)}:{port.Target}";

    private IEnumerable<(string Name, string Address)> ExtraHosts() =>
        from line in project.Started.SelectMany(entry => entry.Texts("extra_hosts"))
        let parts = line.Split(['=', ':'], 2)
        select (parts[0], parts[^1]);

    private async Task ForwardAsync(string owner, List<string> routes, CancellationToken cancellationToken)
    {
        var containers = engine.Client.Containers;
        var parameters = new CreateContainerParameters
        {
            Image = AgentImage.Name,
            Name = $"{run.Name}-{owner}.forwarder",
            Cmd = [PortForwarder.Option, .. routes],
            Labels = run.Labels(held),
            HostConfig = new HostConfig
            {
                NetworkMode = ModeOf(owner),
                CapDrop = ["ALL"],
                CapAdd = ["NET_BIND_SERVICE"],

                // The sandbox outlives a killed service. Its kernel would go on resending the last write, and hide its loss.
                Sysctls = new Dictionary<string, string> { ["net.ipv4.tcp_orphan_retries"] = "1" },
                LogConfig = new LogConfig { Type = "json-file" },
            },
        };
        // Not to be cancelled half way: the engine would make it all the same, after the cleanup had looked.
        var id = (await containers.CreateContainerAsync(parameters, CancellationToken.None)).ID;
        await containers.StartContainerAsync(id, new ContainerStartParameters(), CancellationToken.None);
        var follow = new ContainerLogsParameters { ShowStdout = true, ShowStderr = true, Follow = true };
        using var log = await containers.GetContainerLogsAsync(id, follow, cancellationToken);
        var first = await log.LinesAsync(cancellationToken).FirstOrDefaultAsync(cancellationToken);
        if (first.Text != PortForwarder.Listening)
        {
            throw new EnvironmentException(
                $"The cluster can't answer where {owner} expects Kafka.",
                string.Join(' ', routes),
                first.Text ?? "no output",
                "a forwarder that listens",
                $"run {ToolName.Here} doctor");
        }
    }
}
