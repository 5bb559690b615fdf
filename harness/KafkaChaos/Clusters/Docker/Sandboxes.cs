using System.Text;
using Docker.DotNet;
using Docker.DotNet.Models;
using DotNet.Testcontainers.Builders;
using DotNet.Testcontainers.Containers;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>The containers that hold the nodes' names and addresses: each a process that sleeps in the network namespace that its node's process joins.</summary>
/// <remarks>
/// A sandbox links itself to the run's network where it may: Docker 20.10 starts itself three times for that, for every container.
/// </remarks>
/// <param name="hosts">Every node's address by its name.</param>
internal sealed class Sandboxes(DockerEngine engine, RunIdentity run, RunNetwork network, IReadOnlyDictionary<string, string> hosts)
{
    private const string NoIPv6 = "net.ipv6.conf.all.disable_ipv6";

    // What it says once its address stands. Nothing may join it before, for until then it is in this machine's own network.
    private const string Linked = "linked";

    // Lays a pair of interfaces, one end on the bridge and one in a namespace of its own, and sleeps there without any right.
    private const string Link = $$"""
        exec 3</proc/self/ns/net
        exec unshare --net sh -ec '
          nsenter --net=/proc/self/fd/3 ip link add up name "$3" master "$1" type veth peer name eth0 netns 1
          printf %s "$2" | ip -batch -
          exec setpriv --bounding-set=-all --inh-caps=-all sh -c "echo {{Linked}}; exec sleep infinity" 3<&-' sh "$@"
        """;

    // It takes milliseconds, on a busy machine a second.
    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(1);

    // The engine itself tries for 20 s to get an address, which a manager may still hold for the time before.
    private static readonly TimeSpan BackWithin = TimeSpan.FromMinutes(2);

    // A kernel without it has no such switch, and refuses it.
    private static bool KernelHasIPv6 { get; } = Directory.Exists("/proc/sys/net/ipv6");

    /// <summary>Of all of them, as the engine is told it: they are never frozen, and the agent knows by it whose they are.</summary>
    public string ControlGroup { get; } = ControlGroups.ParentOfSandboxes(run, engine.SystemdDriver);

    /// <summary>Why the engine had to link one that was to do it itself; null where none had to be.</summary>
    public string? Refusal { get; private set; }

    /// <summary>Whether the nodes run the team's plug-ins, and so must have no route and no DNS.</summary>
    /// <remarks>Only a sandbox that links itself is sure to have neither. Docker may add both.</remarks>
    public bool AreSealed { get; init; }

    /// <summary>Whether the nodes run a team's plug-ins, which must not reach the team's systems.</summary>
    public static bool MustSeal(Model.Topology topology) => topology.Rehearsal is { HasPlugIns: true };

    /// <summary>Says that nodes with plug-ins can't be kept inside the run.</summary>
    public static EnvironmentException CannotSeal(string where, string seen) => new(
        "Your plug-ins may hold production's addresses, and their nodes can't be kept inside the run here.",
        where,
        seen,
        "one host, whose Docker runs as root, without user namespaces or SELinux labels",
        "rehearse on such a host, or without your image, which leaves the plug-ins out");

    /// <summary>Starts a node's, and waits until its address stands.</summary>
    /// <exception cref="EnvironmentException">The engine refused it.</exception>
    public async Task<IContainer> StartAsync(Node node, NodeImage image, IReadOnlyDictionary<string, string> labels, CancellationToken token)
    {
        var name = NameOf(run, node);
        if (AreSealed)
        {
            // The team's image may lack the tools for the link.
            image = new NodeImage(AgentImage.Name, "the agent", [], null) { HasNetworkTools = true };
        }

        var common = hosts.Aggregate(NodeContainers.Common(engine, image, name, labels).WithHostname(node.HostName), (sum, host) => sum.WithExtraHost(host.Key, host.Value));
        var address = hosts[node.HostName];
        if (network.Bridge is { } bridge && image.HasNetworkTools && Refusal is null && EngineFacts.LetsContainersLink([.. engine.Info.SecurityOptions ?? []]))
        {
            var own = common
                .WithEntrypoint("sh", "-c", Link, "sh", bridge, Interface(address, KernelHasIPv6), InterfaceSweep.NameOf(run, address))
                .WithCreateParameterModifier(parameters => LetLink(parameters, ControlGroup))
                .Build();
            string? refusal;
            try
            {
                // Not to be cancelled half way: the engine would start it all the same, after the clean-up had looked.
                await own.StartAsync(CancellationToken.None);
                refusal = await RefusalAsync(own.Id, token);
            }
            // Engines have more ways to forbid it than they tell of.
            catch (Exception refused) when (refused is DockerApiException or ContainerNotRunningException or IOException)
            {
                refusal = refused is DockerApiException said ? EngineFailure.Said(said) : refused.Message;
            }

            if (refusal is null)
            {
                return own;
            }

            Refusal = refusal;
            await engine.RemoveAsync(name);
        }

        if (AreSealed)
        {
            throw CannotSeal(node.Name, Refusal ?? "this Docker lets no container set up its own network");
        }

        var linked = common
            // The BusyBox of older Alpine images doesn't know "infinity".
            .WithEntrypoint("sleep", "2147483647")
            .WithNetwork(network.Network)
            .WithCreateParameterModifier(parameters => Fix(parameters, address, ControlGroup, KernelHasIPv6))
            .Build();
        await NodeContainers.StartAsync(node, linked);
        return linked;
    }

    /// <summary>Starts a node's once more, whose machine was off. The engines' network is there again once they know each other.</summary>
    /// <exception cref="WaitException">It does not start.</exception>
    public static Task StartAgainAsync(DockerEngine engine, RunIdentity run, Node node, CancellationToken token) => Wait.UntilAsync($"{node.Name} to have its network again", BackWithin, async _ =>
    {
        await engine.Client.Containers.StartContainerAsync(NameOf(run, node), new ContainerStartParameters(), CancellationToken.None);
        return new Look(true, "");
    }, token);

    private static string NameOf(RunIdentity run, Node node) => $"{run.Name}-{node.HostName}-sandbox";

    // By one request that lasts: to ask again and again took the engine longer than the link.
    private async Task<string?> RefusalAsync(string container, CancellationToken token)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(token);
        limit.CancelAfter(Deadline);
        var (said, buffer) = (new StringBuilder(), new byte[1024]);
        try
        {
            using var output = await engine.Client.Containers.GetContainerLogsAsync(container, new ContainerLogsParameters { ShowStdout = true, ShowStderr = true, Follow = true }, limit.Token);
            while (await output.ReadOutputAsync(buffer, 0, buffer.Length, limit.Token) is { EOF: false } read)
            {
                if (said.Append(Encoding.UTF8.GetString(buffer, 0, read.Count)).ToString().EndsWith($"{Linked}\n", StringComparison.Ordinal))
                {
                    return null;
                }
            }

            return $"it ended: {said}";
        }
        catch (OperationCanceledException) when (!token.IsCancellationRequested)
        {
            return $"it was not linked within {Durations.WholeSeconds(Deadline)}: {said}";
        }
    }

    /// <summary>The lines of <c>ip -batch</c> that make a new namespace a node's. The rules of faults are IPv4's: no other address is there but the loopback's.</summary>
    internal static string Interface(string address, bool ipv6) => $"""
        link set lo up
        {(ipv6 ? "link set eth0 addrgenmode none" : "")}
        address add {address}/24 dev eth0
        link set eth0 up

        """;

    internal static void LetLink(CreateContainerParameters parameters, string controlGroup)
    {
        parameters.User = "0:0";
        parameters.HostConfig ??= new HostConfig();
        parameters.HostConfig.CgroupParent = controlGroup;
        parameters.HostConfig.NetworkMode = "host";
        // Nodes know each other by their hosts file. Who asks for another name is refused at once, also where no packet leaves the node.
        parameters.HostConfig.DNS = ["127.0.0.1"];
        // Alpine's C library doesn't notice that refusal, and would wait 5 s.
        parameters.HostConfig.DNSOptions = ["timeout:0", "attempts:1"];
        // It must be the first process: its namespace is the one that others join.
        parameters.HostConfig.Init = false;
        // Whatever the engine's default: what it says is waited for.
        parameters.HostConfig.LogConfig = new LogConfig { Type = "json-file" };
        parameters.HostConfig.CapDrop = ["ALL"];
        parameters.HostConfig.CapAdd = ["NET_ADMIN", "SETPCAP", "SYS_ADMIN"];
        parameters.HostConfig.SecurityOpt = ["no-new-privileges"];
    }

    /// <param name="ipv6">Whether the kernel has IPv6: it is switched off then.</param>
    internal static void Fix(CreateContainerParameters parameters, string address, string controlGroup, bool ipv6)
    {
        parameters.HostConfig ??= new HostConfig();
        parameters.HostConfig.CgroupParent = controlGroup;
        // The engine's resolver does not answer where a name is not one of its own, and the network leads nowhere.
        parameters.HostConfig.DNSOptions = ["timeout:1", "attempts:1"];
        if (ipv6)
        {
            parameters.HostConfig.Sysctls = new Dictionary<string, string> { [NoIPv6] = "1" };
        }

        foreach (var endpoint in parameters.NetworkingConfig?.EndpointsConfig?.Values ?? [])
        {
            endpoint.IPAMConfig = new EndpointIPAMConfig { IPv4Address = address };
        }
    }
}
