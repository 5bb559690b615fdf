using System.Globalization;
using System.Net;
using Docker.DotNet;
using Docker.DotNet.Models;
using DotNet.Testcontainers.Builders;
using DotNet.Testcontainers.Networks;
using Microsoft.Extensions.Logging.Abstractions;

namespace KafkaChaos.Clusters;

/// <summary>One bridge network a run, with a subnet of its own, so that every node has a fixed address.</summary>
internal sealed record RunNetwork
{
    /// <summary>Addresses for nodes: from .10 to .254.</summary>
    public const int MostNodes = 245;

    private const int FirstAddress = 10;
    private const int MostOverlaps = 32;

    private RunNetwork(INetwork network, string? bridge, string prefix)
    {
        Network = network;
        Bridge = bridge;
        Prefix = prefix;
        Gateway = At(1);
    }

    public INetwork Network { get; }

    /// <summary>The interface of this machine to which all nodes are linked; null where only the engines can link them.</summary>
    public string? Bridge { get; init; }

    private string Prefix { get; }

    public string Subnet => $"{Prefix}.0/24";

    /// <summary>Where this machine's clients come from, as the nodes see them.</summary>
    public string Gateway { get; init; }

    /// <summary>The fixed address of the node at that place in the topology.</summary>
    public string Address(int place) => At(place + FirstAddress);

    /// <summary>The address with that last number.</summary>
    public string At(int number) => string.Create(CultureInfo.InvariantCulture, $"{Prefix}.{number}");

    /// <exception cref="EnvironmentException">No free subnet was found.</exception>
    public static Task<RunNetwork> CreateAsync(DockerEngine engine, RunIdentity run, IReadOnlyDictionary<string, string> labels, CancellationToken token) =>
        CreateAsync(engine, run, labels, SubnetChoice.OfThisMachine(), token);

    /// <summary>A second one, which engines of a swarm share.</summary>
    /// <param name="engine">A manager of the swarm.</param>
    /// <inheritdoc cref="CreateAsync(DockerEngine, RunIdentity, IReadOnlyDictionary{string, string}, CancellationToken)"/>
    public Task<RunNetwork> CreateAcrossAsync(DockerEngine engine, RunIdentity run, IReadOnlyDictionary<string, string> labels, CancellationToken token) =>
        CreateAsync(engine, $"{run.Name}-hosts", null, labels, SubnetChoice.OfThisMachine().Beside(IPAddress.Parse(Gateway)), token);

    /// <param name="choice">Has the subnets that are tried.</param>
    internal static Task<RunNetwork> CreateAsync(DockerEngine engine, RunIdentity run, IReadOnlyDictionary<string, string> labels, SubnetChoice choice, CancellationToken token) =>
        CreateAsync(engine, run.Name, BridgeOf(run), labels, choice, token);

    private static async Task<RunNetwork> CreateAsync(DockerEngine engine, string name, string? bridge, IReadOnlyDictionary<string, string> labels, SubnetChoice choice, CancellationToken token)
    {
        var overlaps = new List<IPNetwork>();
        foreach (var subnet in choice.Candidates().TakeWhile(_ => overlaps.Count < MostOverlaps))
        {
            var prefix = string.Join('.', subnet.BaseAddress.GetAddressBytes()[..3]);
            var network = new NetworkBuilder()
                .WithDockerEndpoint(engine.Access)
                .WithName(name)
                .WithLogger(NullLogger.Instance)
                .WithLabel(labels)
                .WithCleanUp(false)
                .WithCreateParameterModifier(parameters =>
                {
                    parameters.IPAM = new IPAM { Driver = "default", Config = [new IPAMConfig { Subnet = $"{prefix}.0/24", Gateway = $"{prefix}.1" }] };
                    // The rules of faults are IPv4's, and an engine may be set up to give its networks both.
                    parameters.EnableIPv6 = false;
                    // Nodes speak to each other and to clients on this machine, and to nobody beyond.
                    parameters.Internal = true;
                    (parameters.Driver, parameters.Attachable) = bridge is null ? ("overlay", true) : ("bridge", false);
                    parameters.Options = bridge is null ? [] : new Dictionary<string, string> { ["com.docker.network.bridge.name"] = bridge };
                })
                .Build();
            try
            {
                // Not to be cancelled half way: the engine would make it all the same, after the clean-up had looked.
                await network.CreateAsync(CancellationToken.None);
                token.ThrowIfCancellationRequested();
                var made = new RunNetwork(network, bridge, prefix);
                if (bridge is null || choice.FindDetour(subnet) is not { } route || MachineRoute.LeadsTo(bridge, made.Gateway, made.Address(0)))
                {
                    return made;
                }

                choice.Exclude(subnet, route);
                await network.DeleteAsync(CancellationToken.None);
            }
            catch (DockerApiException refused) when (refused.ResponseBody?.Contains("overlap", StringComparison.OrdinalIgnoreCase) == true)
            {
                overlaps.Add(subnet);
            }
        }

        throw choice.NoneIsFree(name, overlaps);
    }

    /// <summary>Whether a run's bridge is there, as seen from this program's network namespace. The engine lets anybody remove the network: it does not know of sandboxes that link themselves.</summary>
    public static bool Stands(RunIdentity run) => HasInterface(BridgeOf(run));

    /// <summary>Whether this program's network namespace has an interface of that name.</summary>
    public static bool HasInterface(string name) => Directory.Exists($"/proc/sys/net/ipv4/conf/{name}");

    // An interface's name has 15 characters at most.
    private static string BridgeOf(RunIdentity run) => $"kc-{run.Id}";
}
