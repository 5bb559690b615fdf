using KafkaChaos.Agents;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>How a run uses this machine's Docker engine.</summary>
/// <param name="Runs">The folder of run folders, which needs free space.</param>
/// <param name="Home">The project's folder, for building images offline; null if images can only be pulled.</param>
/// <param name="Agent">Whether a scenario that needs the agent gets it.</param>
/// <param name="Watcher">Program and arguments that watch a run (see <see cref="RunWatcher"/>); null for none.</param>
internal sealed record DockerOptions(string Runs, string? Home, bool Agent, IReadOnlyList<string>? Watcher);

/// <summary>What all containers of one run share: the engines, the images, the run's name and its lock.</summary>
internal sealed class DockerRun(DockerEngine engine, DockerOptions options, Action<string> say) : IDisposable
{
    private RunLock? _lock;

    /// <summary>The engine of this machine, where the clients run.</summary>
    public DockerEngine Engine { get; } = engine;

    public RunHosts Hosts { get; private set; } = new(engine);

    public DockerOptions Options => options;

    /// <summary>Tells the user what takes time, and what they should know, a line each.</summary>
    public Action<string> Say => say;

    public RunIdentity Identity { get; } = RunIdentity.New();

    public RunLock Lock => _lock ?? throw new InvalidOperationException("The run has not been prepared.");

    /// <summary>The images of all releases that the nodes will ever run.</summary>
    public IReadOnlyDictionary<Release, NodeImage> Images { get; private set; } = new Dictionary<Release, NodeImage>();

    public ClientImages ClientImages => field ??= new(Engine, Images);

    public async Task ConnectHostsAsync(Topology topology, CancellationToken token) =>
        Hosts = await RunHosts.ConnectAsync(Engine, topology, token);

    public async Task GetImagesAsync(Scenario scenario, CancellationToken token)
    {
        Images = await ImageSource.GetAllAsync(Engine, scenario, options.Home, say, token);
        await ClientImages.GetAsync(scenario.Load, options.Home, say, token);
        if (Sandboxes.MustSeal(scenario.Topology))
        {
            await GetAgentImageAsync(token);
        }

        if (Hosts.Elsewhere.Count > 0)
        {
            await PrepareOtherHostsAsync(scenario.Topology, token);
        }
    }

    /// <summary>Gets the image that also has the tools for networks: to seal a sandbox, or to join hosts.</summary>
    public Task<string> GetAgentImageAsync(CancellationToken token) => new AgentImage(Engine, options.Home, say).GetAsync(token);

    public void TakeLock() => _lock = RunLock.Take(Identity);

    public Task<RunNetwork> CreateNetworkAsync(CancellationToken token) => Hosts.Elsewhere.Count == 0
        ? RunNetwork.CreateAsync(Engine, Identity, Identity.Labels(Lock), token)
        : HostNetwork.CreateAsync(Hosts, Identity, Lock, AgentImage.Name, token);

    public void Dispose()
    {
        using (Engine)
        using (Hosts)
        {
            _lock?.Dispose();
        }
    }

    private async Task PrepareOtherHostsAsync(Topology topology, CancellationToken token)
    {
        var zones = Hosts.All.Select(host => $"{host.Host!.Name}: {PlaceNames.List(host.Host.Zones)}");
        say($"zones by host: {string.Join("; ", zones)}");
        var agent = await GetAgentImageAsync(token);
        await HostImages.CopyAsync(Hosts, [.. Images.Values.Select(image => image.RunsAs), agent], say, token);
        foreach (var host in Hosts.Elsewhere)
        {
            ResourceCheck.Require(await HostFacts.SpaceAsync(host, topology, token));
        }

        await HostPorts.RequireAsync(Hosts, token);
    }
}
