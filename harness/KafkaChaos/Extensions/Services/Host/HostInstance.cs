using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Localhost;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>A service that is a command on the user's machine. It is started, broken and recorded as a container is.</summary>
internal sealed class HostInstance(ServiceProject project, LocalhostCluster localhost, Recorder recorder)
{
    private const string BootstrapVariable = "KAFKA_BOOTSTRAP_SERVERS";

    private static readonly TimeSpan RestartDelay = TimeSpan.FromSeconds(1);

    private readonly TeamService _service = project.Service;

    // A step ends the service by a fault, and the end of the run by null.
    private TaskCompletionSource<Fault?> _ending = new();
    private Task _life = Task.CompletedTask;
    private HostRun? _run;
    private TimeSpan _started;

    public HostLog Log { get; } = new(project.Secrets, project.Service.OutputLogs.Contains(project.Service.Name));

    /// <summary>Whether it runs, or is about to be restarted.</summary>
    public bool IsAlive => !_life.IsCompleted;

    public bool IsReady => _run?.Exit.IsCompleted == false && recorder.Now - _started >= _service.Input.ReadyAfter;

    /// <summary>Returns when the fault has taken effect.</summary>
    /// <exception cref="EnvironmentException">It missed a process that uses Kafka.</exception>
    public async Task ApplyAsync(Fault fault)
    {
        switch (fault)
        {
            case Fault.Start:
                _ending = new(TaskCreationOptions.RunContinuationsAsynchronously);
                _life = SuperviseAsync(await LaunchAsync());
                break;
            case Fault.Pause:
                await _run!.ApplyAsync(fault);
                await RequireNoStrangerAsync();
                break;
            case Fault.Resume:
                await _run!.ApplyAsync(fault);
                break;
            default:
                _ending.TrySetResult(fault);
                await _life;
                break;
        }
    }

    /// <summary>Proves that no other process than the service's uses Kafka or takes its requests.</summary>
    /// <returns>How many connections to Kafka the service's processes hold.</returns>
    /// <exception cref="EnvironmentException">Another one does, and no step could end it.</exception>
    public async Task<int> RequireNoStrangerAsync()
    {
        var (connections, strangers) = await _run!.FindUsersAsync(localhost.KafkaPorts, project.HostPort);
        return strangers.Count == 0 ? connections : throw new EnvironmentException(
            $"A process that the command of {_service.Name} didn't start uses the run's ports, so a kill would prove nothing.",
            _service.Name,
            $"A connection to Kafka, or the port of the requests, belongs to {string.Join(", ", strangers)}.",
            "only processes that the command started",
            "end that program; if it starts the service for the command, start the service itself (Gradle: --no-daemon)");
    }

    /// <summary>Kills it without a trace in the history.</summary>
    public async Task EndAsync()
    {
        _ending.TrySetResult(null);
        await _life.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task<HostRun> LaunchAsync()
    {
        // The user's shell may have the address of a real cluster in that variable.
        var variables = new Dictionary<string, string> { [BootstrapVariable] = localhost.Bootstrap };
        foreach (var (name, value) in project.Main.Variables)
        {
            variables[name] = value;
        }

        _run = await HostRun.StartAsync(HostCommand.AllOf(_service).First() with { Variables = variables }, Log.Add);
        _started = recorder.Now;
        recorder.Record(new ServiceProcess(_service.Name, ServiceChange.Started) { At = _started });
        return _run;
    }

    private async Task SuperviseAsync(HostRun run)
    {
        var ending = _ending.Task;
        while (await Task.WhenAny(run.Exit, ending) != ending)
        {
            localhost.ResetConnections();
            var exit = new ServiceProcess(_service.Name, ServiceChange.Exited) { At = recorder.Now, LastLine = Log.LastLine };
            recorder.Record(exit with { ExitCode = await run.Exit });

            // An orchestrator would restart it. Before it has ever worked, that would only repeat the error.
            var hasWorked = recorder.Snapshot().Of<ServiceLearned>().Any();
            if (!hasWorked)
            {
                return;
            }

            Task delay = ending.WaitAsync(RestartDelay);
            await delay.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (ending.IsCompleted)
            {
                return;
            }

            run = await LaunchAsync();
        }

        await (await ending is { } fault ? EndByStepAsync(run, fault) : run.KillAsync());
    }

    private async Task EndByStepAsync(HostRun run, Fault fault)
    {
        int connections;
        try
        {
            // Frozen processes keep their sockets, so this shows who held them at the moment of the kill.
            await (fault == Fault.Kill ? run.ApplyAsync(Fault.Pause) : Task.CompletedTask);
            connections = await RequireNoStrangerAsync();
        }
        finally
        {
            await run.ApplyAsync(fault);
        }

        var code = await run.Exit;

        // The kernel would go on sending the last write after the heal, and hide its loss.
        localhost.ResetConnections();
        recorder.Record(
            new ServiceProcess(_service.Name, ServiceChange.Ended) { At = recorder.Now, ExitCode = code, Connections = connections });
    }
}
