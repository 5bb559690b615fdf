using System.Globalization;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Docker.DotNet;
using Docker.DotNet.Models;
using DotNet.Testcontainers.Builders;
using DotNet.Testcontainers.Networks;
using Microsoft.Extensions.Logging.Abstractions;
using Polly;
using Polly.Retry;

namespace KafkaChaos.Clusters;

/// <summary>One bridge network a run, with a subnet of its own, so that every node has a fixed address.</summary>
internal sealed record RunNetwork
{
    /// <summary>Addresses for nodes: from .10 to .254.</summary>
    public const int MostNodes = 245;

    private const int FirstAddress = 10;
    private const int Tries = 32;

    private RunNetwork(INetwork network, string? bridge, string prefix)
    {
        Network = network;
        Bridge = bridge;
        Prefix = prefix;
        Gateway = At(1);
    }

    private static ResiliencePipeline Changing { get; } = new ResiliencePipelineBuilder()
        .AddRetry(new RetryStrategyOptions
        {
            ShouldHandle = new PredicateBuilder().Handle<ArgumentException>().Handle<NetworkInformationException>(),
            MaxRetryAttempts = 20,
            Delay = TimeSpan.FromMilliseconds(50),
        })
        .Build();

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
        CreateAsync(engine, run, labels, Prefixes().Take(Tries), token);

    /// <summary>A second one, which engines of a swarm share.</summary>
    /// <param name="engine">A manager of the swarm.</param>
    /// <inheritdoc cref="CreateAsync(DockerEngine, RunIdentity, IReadOnlyDictionary{string, string}, CancellationToken)"/>
    public static Task<RunNetwork> CreateAcrossAsync(DockerEngine engine, RunIdentity run, IReadOnlyDictionary<string, string> labels, CancellationToken token) =>
        CreateAsync(engine, $"{run.Name}-hosts", null, labels, Prefixes().Take(Tries), token);

    /// <param name="prefixes">The first three numbers of each subnet that is tried, in that order.</param>
    internal static Task<RunNetwork> CreateAsync(DockerEngine engine, RunIdentity run, IReadOnlyDictionary<string, string> labels, IEnumerable<string> prefixes, CancellationToken token) =>
        CreateAsync(engine, run.Name, BridgeOf(run), labels, prefixes, token);

    private static async Task<RunNetwork> CreateAsync(DockerEngine engine, string name, string? bridge, IReadOnlyDictionary<string, string> labels, IEnumerable<string> prefixes, CancellationToken token)
    {
        var refusals = new List<string>();
        foreach (var prefix in prefixes)
        {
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
                return new RunNetwork(network, bridge, prefix);
            }
            catch (DockerApiException refused) when (refused.ResponseBody?.Contains("overlap", StringComparison.OrdinalIgnoreCase) == true)
            {
                refusals.Add($"{prefix}.0/24");
            }
        }

        throw new EnvironmentException(
            "No free subnet for the run's network.",
            name,
            $"the engine refused {string.Join(", ", refusals)} as overlapping",
            "a free /24 in 10.128.0.0/9",
            "remove networks that nobody uses, while no run goes on or is kept: docker network prune");
    }

    /// <summary>Whether a run's bridge is there, as seen from this program's network namespace. The engine lets anybody remove the network: it does not know of sandboxes that link themselves.</summary>
    public static bool Stands(RunIdentity run) => HasInterface(BridgeOf(run));

    /// <summary>Whether this program's network namespace has an interface of that name.</summary>
    public static bool HasInterface(string name) => Directory.Exists($"/proc/sys/net/ipv4/conf/{name}");

    // An interface's name has 15 characters at most.
    private static string BridgeOf(RunIdentity run) => $"kc-{run.Id}";

    /// <summary>What a look at the machine's interfaces says, taken again where one of them came or went meanwhile, as those of other runs do: the runtime then fails.</summary>
    internal static T Settled<T>(Func<T> look) => Changing.Execute(look);

    private static List<string> Addresses() =>
    [
        .. NetworkInterface.GetAllNetworkInterfaces()
            .SelectMany(one => one.GetIPProperties().UnicastAddresses)
            .Where(one => one.Address.AddressFamily == AddressFamily.InterNetwork)
            .Select(one => one.Address.ToString()),
    ];

    private static IEnumerable<string> Prefixes()
    {
        var taken = Settled(Addresses);
        while (true)
        {
            var prefix = $"10.{Random.Shared.Next(128, 256)}.{Random.Shared.Next(0, 256)}";
            if (!taken.Any(address => address.StartsWith(prefix + ".", StringComparison.Ordinal)))
            {
                yield return prefix;
            }
        }
    }
}
