using System.Globalization;
using System.Security.Cryptography;
using Docker.DotNet;
using Docker.DotNet.Models;

namespace KafkaChaos.Clusters;

/// <summary>Finds out whether this program reaches an engine's containers, by looking for a bridge that the engine makes.</summary>
/// <remarks>Names can't tell, and neither can the default bridge, which has the same address on most machines.</remarks>
internal static class NetworkProbe
{
    private const string Label = "kafkachaos.probe";

    // A probe takes a fraction of a second, so the program of an older one was killed.
    private static readonly TimeSpan AbandonedAfter = TimeSpan.FromMinutes(1);

    /// <returns>Null if the engine makes no network, for example because its disk is full.</returns>
    public static async Task<bool?> ReachesAsync(DockerEngine engine, CancellationToken cancellationToken)
    {
        var networks = engine.Client.Networks;
        var bridge = $"kc-try-{RandomNumberGenerator.GetHexString(8, lowercase: true)}";
        await RemoveAbandonedAsync(engine, cancellationToken);
        try
        {
            // The engine would make the network even if the request were canceled.
            await networks.CreateNetworkAsync(Parameters(bridge), CancellationToken.None);
        }
        catch (DockerApiException)
        {
            return null;
        }

        var isVisible = RunNetwork.HasInterface(bridge);
        await RemoveAsync(engine, bridge);
        return isVisible;
    }

    // The bridge gets no address and no route. Its subnet is reserved for tests, and Docker's own pools may be used up.
    private static NetworksCreateParameters Parameters(string bridge)
    {
        var subnet = string.Create(CultureInfo.InvariantCulture, $"198.18.{Random.Shared.Next(256)}.{4 * Random.Shared.Next(64)}/30");
        return new()
        {
            Name = bridge,
            Driver = "bridge",
            Internal = true,
            EnableIPv6 = false,
            IPAM = new IPAM { Driver = "default", Config = [new IPAMConfig { Subnet = subnet }] },
            Labels = new Dictionary<string, string> { [Label] = "1" },
            Options = new Dictionary<string, string>
            {
                ["com.docker.network.bridge.name"] = bridge,
                ["com.docker.network.bridge.inhibit_ipv4"] = "true",
            },
        };
    }

    private static async Task RemoveAbandonedAsync(DockerEngine engine, CancellationToken cancellationToken)
    {
        var filter = new Dictionary<string, IDictionary<string, bool>> { ["label"] = new Dictionary<string, bool> { [Label] = true } };
        var probes = await engine.Client.Networks.ListNetworksAsync(new() { Filters = filter }, cancellationToken);
        foreach (var probe in probes.Where(probe => engine.AgeOf(probe.Created) > AbandonedAfter))
        {
            await RemoveAsync(engine, probe.ID);
        }
    }

    private static async Task RemoveAsync(DockerEngine engine, string network)
    {
        try
        {
            await engine.Client.Networks.DeleteNetworkAsync(network, CancellationToken.None);
        }
        catch (DockerApiException)
        {
            // Somebody else has removed it, or the next probe will.
        }
    }
}
