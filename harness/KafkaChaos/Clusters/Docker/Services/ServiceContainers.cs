using Docker.DotNet;
using Docker.DotNet.Models;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>A team's service on this machine's Docker.</summary>
internal sealed class ServiceContainers : IServiceContainers
{
    private static readonly TimeSpan LogTimeout = TimeSpan.FromMinutes(1);

    private readonly DockerEngine _engine;
    private readonly ServiceLaunch _launch;
    private readonly ServiceLogs _logs;
    private readonly ServiceProcessFeed _feed;
    private Task _following = Task.CompletedTask;

    public ServiceContainers(DockerEngine engine, ServiceLaunch launch, RunIdentity run, Recorder recorder)
    {
        (_engine, _launch, _logs) = (engine, launch, new(engine, launch));
        _feed = new(engine, run, _logs, recorder);
    }

    public ServiceSecrets Secrets => _launch.Project.Secrets;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        _following = _feed.FollowAsync();
        return EngineFailure.ReportAsync(() => _launch.StartAsync(cancellationToken));
    }

    public IReadOnlyList<string> InputAddresses() =>
    [
        .. from container in _launch.Project.Containers
           where container.Entry == _launch.Project.InputOwner
           select _launch.Network.Places[container.Entry.NetworkOwner ?? container.Name].Address,
    ];

    public Task ApplyAsync(string instance, Fault fault, CancellationToken cancellationToken) =>
        EngineFailure.ReportAsync(async () =>
    {
        var (containers, name) = (_engine.Client.Containers, _launch.Isolated.ContainerOf(instance));
        var state = (await _engine.InspectAsync(name, cancellationToken))?.State;
        var runs = state is { Running: true, Restarting: false };
        _feed.ExpectExit(instance, fault is Fault.Kill or Fault.Stop);
        if (state?.Paused == true && fault != Fault.Kill)
        {
            await containers.UnpauseContainerAsync(name, cancellationToken);
        }

        await (fault switch
        {
            Fault.Kill when runs => containers.KillContainerAsync(name, new(), cancellationToken),
            // It has ended by itself, and a stop keeps Docker from restarting it.
            Fault.Kill or Fault.Stop => containers.StopContainerAsync(name, new(), cancellationToken),
            Fault.Start => containers.StartContainerAsync(name, new(), cancellationToken),
            Fault.Pause when runs => containers.PauseContainerAsync(name, cancellationToken),
            _ => Task.CompletedTask,
        });
    });

    public Task<bool> IsAliveAsync(string instance, CancellationToken cancellationToken) =>
        EngineFailure.ReportAsync(async () =>
        (await _engine.InspectAsync(_launch.Isolated.ContainerOf(instance), cancellationToken))?.State?.Running == true);

    public async Task<string?> RunAsync(
        string container, string command, Action<string> onLine, CancellationToken cancellationToken)
    {
        var exec = _engine.Client.Exec;
        var parameters =
            new ContainerExecCreateParameters { Cmd = ["sh", "-c", command], AttachStdout = true, AttachStderr = true };
        try
        {
            var name = _launch.Isolated.ContainerOf(container);
            var id = (await exec.CreateContainerExecAsync(name, parameters, cancellationToken)).ID;
            using var output = await exec.StartContainerExecAsync(id, new(), cancellationToken);
            string? firstError = null;
            await foreach (var (text, isError) in output.LinesAsync(cancellationToken))
            {
                firstError ??= isError ? text : null;
                onLine(isError ? "" : text);
            }

            var code = (await exec.InspectContainerExecAsync(id, cancellationToken)).ExitCode;
            return code == 0 ? null : $"exit code {code}: {Secrets.Excerpt(firstError ?? "no message")}";
        }
        catch (DockerApiException refused)
        {
            return EngineFailure.Said(refused);
        }
    }

    public Task<string?> LastLineAsync(string container, CancellationToken cancellationToken) =>
        EngineFailure.ReportAsync(() => _logs.LastLineAsync(container, DateTimeOffset.UtcNow, cancellationToken));

    public Task EndAsync(string logs) => EngineFailure.ReportAsync(async () =>
    {
        using var timeout = new CancellationTokenSource(LogTimeout);
        _feed.End();
        await Task.WhenAll(_following.WaitAsync(timeout.Token), _logs.KeepAsync(logs, timeout.Token));
    });
}
