using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Docker.DotNet;
using Docker.DotNet.Models;

namespace KafkaChaos.Clusters;

/// <summary>Keeps packets for a run's subnet on the engine's machine, for as long as this process lives.</summary>
/// <remarks>
/// Without the run's bridge, they would follow the default route, to whoever has these addresses at a company. So a
/// second route, which yields to the bridge's, leads into the empty namespace of a container. That container ends with
/// its input, which this process holds. The kernel then removes the namespace, the link and the route, so no cleanup
/// has to run.
/// </remarks>
internal sealed class SubnetFence : IAsyncDisposable
{
    private const string Raised = "raised";

    private const string Script = $"""
        exec 3</proc/self/ns/net
        exec unshare --net sh -ec '
          nsenter --net=/proc/self/fd/3 ip link add up name "$1" type veth peer name eth0 netns 1
          ip link set eth0 up
          nsenter --net=/proc/self/fd/3 ip route append "$2" dev "$1" metric 65535
          exec setpriv --bounding-set=-all --inh-caps=-all sh -c "echo {Raised}; exec cat" 3<&-' sh "$@"
        """;

    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(1);

    // A finalizer would close the container's input.
    private static readonly ConcurrentBag<SubnetFence> Standing = [];

    private readonly DockerEngine _engine;
    private readonly string _container;
    private MultiplexedStream? _input;

    private SubnetFence(DockerEngine engine, string container) => (_engine, _container) = (engine, container);

    /// <summary>Returns when the route stands. Dispose the result only if no client can be left.</summary>
    /// <exception cref="EnvironmentException">The engine refused it.</exception>
    public static Task<SubnetFence> RaiseAsync(FencePlan plan, CancellationToken token) => EngineFailure.ReportAsync(async () =>
    {
        var engine = await DockerEngine.ConnectAnywhereAsync(await DockerEndpoint.FindAsync(token), token);
        var fence = new SubnetFence(engine, $"kafkachaos-fence-{plan.Run}");
        try
        {
            await fence.StartAsync(plan, token);
            Standing.Add(fence);
            return fence;
        }
        catch
        {
            await fence.DisposeAsync();
            throw;
        }
    });

    /// <summary>Whether the route of a fence leads to the interface of that name.</summary>
    public static bool IsInterface(string name) => InterfaceName.IsMatch(name);

    /// <summary>Returns when its container is gone.</summary>
    public async ValueTask DisposeAsync()
    {
        using (_engine)
        using (_input)
        {
            // The engine may be gone, or may be removing the container already. The cleanup finds one that stays.
            await _engine.RemoveAsync(_container).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static CreateContainerParameters Parameters(FencePlan plan, string name) => new()
    {
        Image = plan.Image,
        Name = name,
        Labels = FenceTrace.LabelsOf(plan.Run),
        User = "0:0",
        Entrypoint = ["sh", "-c", Script, "sh", $"kc-{plan.Run}-out", plan.Subnet],
        OpenStdin = true,
        StdinOnce = true,
        AttachStdin = true,

        // As the first process, cat ignores SIGTERM, and would hold up the engine's shutdown.
        StopSignal = "SIGKILL",
        HostConfig = new HostConfig
        {
            AutoRemove = true,
            NetworkMode = "host",
            UsernsMode = "host",

            // The script names its namespace by the first process.
            Init = false,
            CapDrop = ["ALL"],
            CapAdd = ["NET_ADMIN", "SETPCAP", "SYS_ADMIN"],
            SecurityOpt = ["no-new-privileges", "label=disable"],
            LogConfig = new LogConfig { Type = "none" },
        },
    };

    private async Task StartAsync(FencePlan plan, CancellationToken token)
    {
        // Not to be cancelled half way: the engine would make it all the same, after the cleanup had looked.
        var containers = _engine.Client.Containers;
        await containers.CreateContainerAsync(Parameters(plan, _container), CancellationToken.None);
        var attach = new ContainerAttachParameters { Stream = true, Stdin = true, Stdout = true, Stderr = true };
        _input = await containers.AttachContainerAsync(_container, attach, CancellationToken.None);
        await containers.StartContainerAsync(_container, new ContainerStartParameters(), CancellationToken.None);

        var first = await _input.LinesAsync(token).FirstOrDefaultAsync(token).AsTask().WaitAsync(Deadline, token);
        if (first.Text != Raised)
        {
            throw new EnvironmentException(
                "Clients that outlive the cluster can't be kept from reaching other machines at its addresses.",
                $"the container {_container}",
                first.Text ?? "it ended without output",
                $"a route for {plan.Subnet} that leads nowhere",
                "let Docker's containers have the host's network with the capabilities NET_ADMIN and SYS_ADMIN");
        }
    }

    private static Regex InterfaceName => field ??= new("^kc-[0-9a-f]{8}-out$");
}
