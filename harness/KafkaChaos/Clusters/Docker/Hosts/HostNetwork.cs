using System.Globalization;
using Docker.DotNet.Models;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>One network for the nodes of several hosts (an overlay of Docker's Swarm mode), and the way to it for this machine, which has no address there.</summary>
/// <remarks>
/// A container with an address in both forwards what this machine sends. The nodes see its address. The route ends with the run's bridge.
/// </remarks>
internal static class HostNetwork
{
    // The network's address comes first, then one for each host; nodes begin at 10.
    private const int Forwarder = 9;

    private const string Forward = """
        for tables in iptables-nft iptables-legacy; do $tables -t nat -A POSTROUTING -d "$1" -j MASQUERADE && exec sleep infinity; done
        exit 1
        """;

    /// <param name="image">Has <c>ip</c> and iptables.</param>
    /// <exception cref="EnvironmentException">The engines cannot be joined, or refused the network.</exception>
    public static async Task<RunNetwork> CreateAsync(RunHosts hosts, RunIdentity run, RunLock held, string image, CancellationToken token)
    {
        var labels = run.Labels(held);
        await HostSwarm.JoinAsync(hosts, token);
        var bridge = await RunNetwork.CreateAsync(hosts.Here, run, labels, token);
        var across = await bridge.CreateAcrossAsync(hosts.Here, run, labels, token);
        var (inside, outside) = (across.At(Forwarder), bridge.Address(0));
        var containers = hosts.Here.Client.Containers;
        var made = await containers.CreateContainerAsync(
            new CreateContainerParameters
            {
                Image = image,
                Name = $"{run.Name}-forwarder",
                Labels = labels,
                User = "0:0",
                Entrypoint = ["sh", "-c", Forward, "sh", across.Subnet],
                HostConfig = new HostConfig
                {
                    NetworkMode = bridge.Network.Name,
                    CapDrop = ["ALL"],
                    CapAdd = ["NET_ADMIN", "NET_RAW"],
                    SecurityOpt = ["no-new-privileges"],
                    Sysctls = new Dictionary<string, string> { ["net.ipv4.ip_forward"] = "1" },
                },
                NetworkingConfig = new NetworkingConfig { EndpointsConfig = new Dictionary<string, EndpointSettings> { [bridge.Network.Name] = At(outside) } },
            },
            CancellationToken.None);
        await hosts.Here.Client.Networks.ConnectNetworkAsync(across.Network.Name, new NetworkConnectParameters { Container = made.ID, EndpointConfig = At(inside) }, CancellationToken.None);
        await containers.StartContainerAsync(made.ID, new ContainerStartParameters(), CancellationToken.None);
        await RouteAsync(hosts.Here, run, labels, image, [across.Subnet, "via", outside], token);
        // It had as long as the route took.
        if ((await hosts.Here.InspectAsync(made.ID, token))?.State is not { Running: true })
        {
            throw new EnvironmentException("This machine gets no way to the nodes of the other hosts.", $"{run.Name}-forwarder", "its container ended", "iptables with MASQUERADE in this kernel", $"load the module: modprobe ipt_MASQUERADE; {ToolName.Here} doctor shows what this machine can do");
        }

        return across with { Gateway = inside };
    }

    private static EndpointSettings At(string address) => new() { IPAMConfig = new EndpointIPAMConfig { IPv4Address = address } };

    // In a container, for whoever may use the engine need not be root.
    private static async Task RouteAsync(DockerEngine engine, RunIdentity run, IDictionary<string, string> labels, string image, IReadOnlyList<string> route, CancellationToken token)
    {
        var made = await engine.Client.Containers.CreateContainerAsync(
            new CreateContainerParameters
            {
                Image = image,
                Name = $"{run.Name}-route",
                Labels = labels,
                User = "0:0",
                Entrypoint = ["ip", "route", "add", .. route],
                HostConfig = new HostConfig { NetworkMode = "host", CapDrop = ["ALL"], CapAdd = ["NET_ADMIN"], SecurityOpt = ["no-new-privileges"] },
            },
            CancellationToken.None);
        try
        {
            await engine.Client.Containers.StartContainerAsync(made.ID, new ContainerStartParameters(), CancellationToken.None);
            if ((await engine.Client.Containers.WaitContainerAsync(made.ID, token)).StatusCode is not 0 and var code)
            {
                throw new EnvironmentException("This machine got no route to the nodes of the other hosts.", string.Join(' ', route), string.Create(CultureInfo.InvariantCulture, $"ip route add ended with {code}"), "a route", "look at the machine's routes: ip route");
            }
        }
        finally
        {
            await engine.RemoveAsync(made.ID);
        }
    }
}
