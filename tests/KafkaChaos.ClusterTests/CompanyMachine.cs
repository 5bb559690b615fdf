using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Runtime.Versioning;
using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>A developer's machine whose default route leads to servers with the addresses of its runs' nodes.</summary>
/// <remarks>The machine and the outside are network namespaces with one cable between them, and no other.</remarks>
[SupportedOSPlatform("linux")]
internal sealed class CompanyMachine : IAsyncDisposable
{
    /// <summary>The only one that its runs may take.</summary>
    public const string Subnet = "198.19.7.0/24";

    private const string Cable = $"""
        exec 3</proc/self/ns/net
        exec unshare --net sh -ec '
          nsenter --net=/proc/self/fd/3 ip link add uplink up type veth peer name eth0 netns $$
          ip link set lo up
          ip link set eth0 up
          ip address add 192.0.2.1/24 dev eth0
          ip route add local {Subnet} dev lo
          echo linked
          exec sleep infinity'
        """;

    private readonly List<Process> _started = [];
    private readonly OwnEngine _engine;
    private OrdinaryUser? _user;
    private TcpListener? _outside;

    private CompanyMachine(OwnEngine engine) => _engine = engine;

    /// <summary>A command that runs the one behind it on this machine, as a user who is not root.</summary>
    public IReadOnlyList<string> AsUser =>
    [
        .. _engine.Inside, .. _user!.As,
        $"DOCKER_HOST={_engine.Address}", $"{SubnetChoice.Variable}={Subnet}", $"KAFKACHAOS_HOME={ToolProcess.Home}",
    ];

    /// <param name="scenario">Its images are copied.</param>
    /// <param name="runs">A folder that the user gets.</param>
    public static async Task<CompanyMachine> StartAsync(string scenario, string runs)
    {
        var machine = new CompanyMachine(await OwnEngine.StartAsync());
        try
        {
            await machine.SetUpAsync(scenario, runs);
            return machine;
        }
        catch
        {
            await machine.DisposeAsync();
            throw;
        }
    }

    /// <summary>Starts a program as the user. Its input and output are the caller's.</summary>
    public Process Start(params IEnumerable<string> command) => StartHere([.. AsUser, .. command]);

    /// <summary>Connects to an address from this machine, as a client would.</summary>
    /// <param name="address">With ZooKeeper's port.</param>
    public async Task<bool> ReachesOutsideAsync(string address)
    {
        await InsideAsync("bash", "-c", $"exec 3<>/dev/tcp/{address.Replace(':', '/')}");
        var hasCome = _outside!.Pending();
        using var accepted = hasCome ? await _outside.AcceptSocketAsync() : null;
        return hasCome;
    }

    public Task<string> DockerAsync(params string[] arguments) => Command.DockerAsync("", ["--host", _engine.Address, .. arguments]);

    /// <summary>Waits until no container, interface or route of a run is left.</summary>
    public Task AwaitEmptyAsync() => Wait.UntilAsync("the machine to be as it was", TimeSpan.FromMinutes(1), async _ =>
    {
        var network = await InsideAsync("sh", "-c", "ip link; ip route");
        var left = await DockerAsync("ps", "--all", "--format", "{{.Names}}") + network;
        return new Look(!left.Contains("kafkachaos", StringComparison.Ordinal) && !left.Contains("kc-", StringComparison.Ordinal), left);
    }, CancellationToken.None);

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _started)
        {
            process.Kill(entireProcessTree: true);
            process.Dispose();
        }

        _outside?.Dispose();
        await _engine.DisposeAsync();
        _user?.Dispose();
    }

    private async Task SetUpAsync(string scenario, string runs)
    {
        await EngineImages.CopyAsync(Shared.Engine, _engine.Address, scenario);
        var socket = new Uri(_engine.Address);
        File.SetUnixFileMode(Path.GetDirectoryName(socket.AbsolutePath)!, (UnixFileMode)0b111_001_001);
        _user = await OrdinaryUser.OfAsync(socket, runs);

        var outside = StartHere([.. _engine.Inside, "sh", "-c", Cable]);
        Assert.That(await outside.StandardOutput.ReadLineAsync(), Is.EqualTo("linked"));
        var process = outside.Id.ToString(CultureInfo.InvariantCulture);
        _outside = await Namespaces.ListenAsync(process, new(IPAddress.Any, NodeConfiguration.ZooKeeperPort));
        await _engine.ConfigureAsync("link set lo up", "address add 192.0.2.2/24 dev uplink", "route add default via 192.0.2.1");
    }

    private Process StartHere(IEnumerable<string> command)
    {
        _started.Add(Process.Start(new ProcessStartInfo("env", command) { RedirectStandardInput = true, RedirectStandardOutput = true })!);
        return _started[^1];
    }

    private async Task<string> InsideAsync(params string[] command) =>
        (await Command.TryAsync("", "/", "env", [.. _engine.Inside, .. command])).Output;
}
