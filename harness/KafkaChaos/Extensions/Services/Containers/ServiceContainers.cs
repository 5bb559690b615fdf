using KafkaChaos.Agents;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>A team's service on this machine's Docker.</summary>
internal sealed class ServiceContainers : IServiceContainers
{
    private static readonly TimeSpan LogTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan EventTimeout = TimeSpan.FromSeconds(10);

    // A job may read a few records to check its work.
    private static readonly TimeSpan LongestReadOfJob = TimeSpan.FromSeconds(15);

    private readonly DockerEngine _engine;
    private readonly ServiceProject _project;
    private readonly ServiceLaunch _launch;
    private readonly ServiceLogs _logs;
    private readonly ServiceProcessFeed _feed;
    private readonly DatabaseIsolation _database;
    private readonly ServiceReadiness _readiness;
    private readonly StackReadiness _stack;
    private readonly Action<string> _say;
    private Task _following = Task.CompletedTask;

    /// <param name="agent">Asked for only by a step that isolates the database.</param>
    /// <param name="say">Told of a container that doesn't get ready.</param>
    public ServiceContainers(
        DockerEngine engine,
        ServiceProject project,
        ServiceLaunch launch,
        RunIdentity run,
        Func<Agent> agent,
        Recorder recorder,
        Action<string> say)
    {
        _say = say;
        _stack = new(engine, launch, say) { AwaitsPorts = true, IsConsumer = job => StaysInGroup(job, recorder) };
        (_engine, _project, _launch, _logs) = (engine, project, launch, new(engine, launch));
        _feed = new(engine, run, _logs, recorder);
        _database = new(project, launch, agent);
        _readiness = new(engine, launch, project.Service.Input.ReadyAfter);
    }

    public KnownSecrets Secrets => _project.Secrets;

    public bool HasTopicJobs => _project.TopicJobs.Count > 0;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        _following = _feed.FollowAsync();
        return EngineFailure.ReportAsync(async () =>
        {
            await _launch.StartAsync(cancellationToken);

            // A developer starts the service only when its infrastructure is up.
            var awaited = _project.Service.IsOutside ? _project.Started.Where(_project.IsOfFiles) : _project.SetUpJobs;
            await _stack.AwaitAsync(awaited, cancellationToken);
            await EndJobsAsync(cancellationToken);
            await _launch.StartImageAsync(_say, cancellationToken);
        });
    }

    public IReadOnlyList<InputAddress> InputAddresses() =>
    [
        .. from container in _project.Containers
           where container.Entry == _project.InputOwner
           select new InputAddress(container.Name, _launch.Network.Places[container.Entry.NetworkOwner ?? container.Name].Address),
    ];

    public Task<bool> IsReadyAsync(string container, CancellationToken cancellationToken) =>
        EngineFailure.ReportAsync(() => _readiness.IsReadyAsync(container, cancellationToken));

    public Task<IReadOnlyList<string>> IsolateDatabaseAsync(bool resets, CancellationToken cancellationToken) =>
        _database.ApplyAsync(resets, cancellationToken);

    public Task<IReadOnlyDictionary<string, long>> HealDatabaseAsync(CancellationToken cancellationToken) =>
        _database.RemoveAsync(cancellationToken);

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

    public async Task<IReadOnlyList<string>> OthersAsync(CancellationToken cancellationToken)
    {
        var others = _project.Started.Except([_project.Main]).Select(entry => entry.Name).ToList();
        var areAlive = await Task.WhenAll(others.Select(name => IsAliveAsync(name, cancellationToken)));
        return [.. others.Where((_, index) => areAlive[index])];
    }

    public async Task AwaitExitsAsync(CancellationToken cancellationToken)
    {
        foreach (var instance in _project.Service.InstanceNames)
        {
            if (!await IsAliveAsync(instance, cancellationToken))
            {
                await _feed.FirstExitOf(instance).WaitAsync(EventTimeout, cancellationToken)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    public async Task<string?> RunAsync(
        string container, string command, Action<string> onLine, CancellationToken cancellationToken) =>
        (await new ServiceCommand(_engine, _launch).RunAsync(container, ["sh", "-c", command], onLine, cancellationToken)).Error;

    public Task ReadNewLogAsync(string container, Action<string> onLine, CancellationToken cancellationToken) =>
        EngineFailure.ReportAsync(() => _logs.ReadNewAsync(container, onLine, cancellationToken));

    public Task<string?> LastLineAsync(string container, CancellationToken cancellationToken) =>
        EngineFailure.ReportAsync(() => _logs.LastLineAsync(container, DateTimeOffset.UtcNow, cancellationToken));

    public Task EndAsync(string logs) => EngineFailure.ReportAsync(async () =>
    {
        using var timeout = new CancellationTokenSource(LogTimeout);
        _feed.End();
        await Task.WhenAll(_following.WaitAsync(timeout.Token), _logs.KeepAsync(logs, timeout.Token));
    });

    private static bool StaysInGroup(string job, Recorder recorder) => recorder.Snapshot().Of<GroupChanged>()
        .GroupBy(change => change.Group, (_, changes) => changes.Last())
        .Any(latest => latest.Owner == job && recorder.Now - latest.At > LongestReadOfJob);

    // What goes on after its time is no job, and could do the service's work.
    private async Task EndJobsAsync(CancellationToken cancellationToken)
    {
        foreach (var job in _project.MereJobs.Select(entry => entry.Name).Intersect(await OthersAsync(cancellationToken)))
        {
            _say($"{job} was started as a job, but goes on, so it is ended; --with {job} keeps it");
            await ApplyAsync(job, Fault.Kill, cancellationToken);
        }
    }
}
