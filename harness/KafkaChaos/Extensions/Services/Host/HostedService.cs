using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Localhost;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>A service of which something runs on the user's machine: the service itself, its set-up, or its output command.</summary>
/// <param name="project">Of the service.</param>
/// <param name="containers">They get all that is not for that machine.</param>
/// <param name="localhost">The ports that the commands use.</param>
/// <param name="openPorts">Leads those ports to the cluster and to the containers.</param>
/// <param name="recorder">Gets the starts and exits.</param>
internal sealed class HostedService(
    ServiceProject project, IServiceContainers containers, LocalhostCluster localhost, Action openPorts, Recorder recorder)
    : IServiceContainers, IAsyncDisposable
{
    private readonly TeamService _service = project.Service;
    private readonly HostInstance? _instance = project.Service.IsOnHost ? new(project, localhost, recorder) : null;
    private readonly HostSetUp? _setUp = project.Service.SetUp is null ? null : new(project);
    private LoopbackListener? _inputRelay;

    public KnownSecrets Secrets => project.Secrets;

    public bool HasTopicJobs => containers.HasTopicJobs;

    public string? UnusedKafka => _instance is null || localhost.HadKafkaClient ? null : localhost.Bootstrap;

    /// <summary>Takes the ports that the service's commands use.</summary>
    /// <exception cref="EnvironmentException">A command is not agreed to, or a port is taken.</exception>
    public static async Task<LocalhostCluster> TakePortsAsync(
        ServiceProject project, Topology topology, CancellationToken cancellationToken)
    {
        HostProcesses.Require(project.Service);
        if (project.HostPort is { } port)
        {
            // Another copy of the service would get the requests, and no step would touch it.
            using var free = await UserPort.TakeAsync(port, project.Subject, LinkedMachine.Current, cancellationToken);
            await free.CloseAsync();
        }

        return await LocalhostCluster.TakeAsync(topology, project, port: null, LinkedMachine.Current, cancellationToken);
    }

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        openPorts();
        await containers.StartAsync(cancellationToken);
        await (_instance?.ApplyAsync(Fault.Start) ?? Task.CompletedTask);
        await (_setUp?.RunAsync(cancelled => IsAliveAsync(_service.Name, cancelled), cancellationToken) ?? Task.CompletedTask);
    }

    public IReadOnlyList<InputAddress> InputAddresses()
    {
        if (project.HostPort is not { } port)
        {
            return containers.InputAddresses();
        }

        _inputRelay ??= LinkedMachine.Current?.RelayTo(port);
        return [new(_service.Name, TeamService.Localhost, _inputRelay?.Port)];
    }

    public Task RequireNoStrangerAsync() => _instance?.RequireNoStrangerAsync() ?? Task.CompletedTask;

    public async Task<bool> IsReadyAsync(string container, CancellationToken cancellationToken) =>
        OnHost(container)?.IsReady ?? await containers.IsReadyAsync(container, cancellationToken);

    public Task<IReadOnlyList<string>> IsolateDatabaseAsync(bool resets, CancellationToken cancellationToken) =>
        containers.IsolateDatabaseAsync(resets, cancellationToken);

    public Task<IReadOnlyDictionary<string, long>> HealDatabaseAsync(CancellationToken cancellationToken) =>
        containers.HealDatabaseAsync(cancellationToken);

    public Task ApplyAsync(string instance, Fault fault, CancellationToken cancellationToken) =>
        OnHost(instance)?.ApplyAsync(fault) ?? containers.ApplyAsync(instance, fault, cancellationToken);

    public async Task<bool> IsAliveAsync(string instance, CancellationToken cancellationToken) =>
        OnHost(instance)?.IsAlive ?? await containers.IsAliveAsync(instance, cancellationToken);

    public Task<IReadOnlyList<string>> OthersAsync(CancellationToken cancellationToken) => containers.OthersAsync(cancellationToken);

    // On the host, an instance is alive until its exit is in the history.
    public Task AwaitExitsAsync(CancellationToken cancellationToken) =>
        _instance is null ? containers.AwaitExitsAsync(cancellationToken) : Task.CompletedTask;

    public async Task<string?> RunAsync(string container, string command, Action<string> onLine, CancellationToken cancellationToken)
    {
        if (container != TeamService.Localhost)
        {
            return await containers.RunAsync(container, command, onLine, cancellationToken);
        }

        var errors = new HostLog(Secrets);
        var code = await HostRun.RunAsync(HostCommand.OfShell(command, _service), Take, cancellationToken);
        return code == 0 ? null : $"exit code {code}: {errors.LastLine ?? "no message"}";

        void Take(HostLine line)
        {
            if (line.IsError)
            {
                errors.Add(line);
            }
            else
            {
                onLine(line.Text);
            }
        }
    }

    public Task ReadNewLogAsync(string container, Action<string> onLine, CancellationToken cancellationToken)
    {
        if (OnHost(container) is not { } instance)
        {
            return containers.ReadNewLogAsync(container, onLine, cancellationToken);
        }

        instance.Log.ReadNew(onLine);
        return Task.CompletedTask;
    }

    public async Task<string?> LastLineAsync(string container, CancellationToken cancellationToken) =>
        OnHost(container) is { } instance ? instance.Log.LastLine : await containers.LastLineAsync(container, cancellationToken);

    // The service goes on, because the output command of the final read may ask it.
    public Task EndAsync(string logs) => Task.WhenAll(
        containers.EndAsync(logs),
        _instance?.Log.KeepAsync(logs, _service.Name) ?? Task.CompletedTask,
        _setUp?.Log.KeepAsync(logs, $"{_service.Name}.set-up") ?? Task.CompletedTask);

    public async ValueTask DisposeAsync()
    {
        _inputRelay?.Dispose();
        await (_instance?.EndAsync() ?? Task.CompletedTask);
    }

    private HostInstance? OnHost(string name) => name == _service.Name ? _instance : null;
}
