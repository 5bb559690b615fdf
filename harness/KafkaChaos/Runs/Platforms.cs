using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Runs;

/// <summary>Chooses where a run's cluster stands: all else of a run knows no more of that than <see cref="IPlatform"/>.</summary>
internal static class Platforms
{
    /// <exception cref="EnvironmentException">There is none that a run could use.</exception>
    public static async Task<IPlatform> ChooseAsync(
        RunOptions options, IReadOnlyList<IRunExtension> extensions, Action<string> say, CancellationToken token)
    {
        var docker = new DockerOptions(options.Runs, options.Home, options.Agent, options.Watcher);
        return await DockerPlatform.ConnectAsync(docker, extensions, say, token);
    }

    /// <summary>Asks for one before anything begins that would not run without.</summary>
    /// <exception cref="EnvironmentException">There is none that a run could use.</exception>
    public static async Task RequireAsync(RunOptions options, CancellationToken token)
    {
        await using (await ChooseAsync(options, [], _ => { }, token))
        {
        }
    }

    /// <summary>In a linked container, gets images for child processes, which can't ask the user's machine.</summary>
    /// <param name="topology">Of their runs.</param>
    /// <param name="upgrade">A further version of Kafka that they run; null for none.</param>
    /// <param name="home">The project's folder.</param>
    /// <param name="say">Told what takes time.</param>
    /// <param name="token">Ends a pull or a build.</param>
    public static async Task GetLinkedImagesAsync(
        Topology topology, string? upgrade, string home, Action<string> say, CancellationToken token)
    {
        if (LinkedMachine.Current is not null)
        {
            using var engine = await DockerEngine.ConnectAsync(token);
            var releases = upgrade is null ? topology.Releases : [.. topology.Releases, new Release(NodeKind.Kafka, upgrade)];
            await ImageSource.GetAllAsync(engine, topology, releases, home, say, token);
        }
    }

    /// <summary>Gets the images of a scenario, and returns for each a text that changes with its content.</summary>
    /// <exception cref="EnvironmentException">One can't be had.</exception>
    public static Task<IReadOnlyList<string>> IdentifyImagesAsync(
        Scenario scenario, string? home, Action<string> say, CancellationToken token) =>
        EngineFailure.ReportAsync<IReadOnlyList<string>>(async () =>
        {
            using var engine = await DockerEngine.ConnectAsync(token);
            var images = await ImageSource.GetAllAsync(engine, scenario, home, say, token);
            return await Task.WhenAll(images.Select(image => ImageSource.IdentifyAsync(engine, image.Key, image.Value, token)));
        });

    /// <summary>Finds out which steps this machine certainly can't take.</summary>
    /// <returns>A function that says what is missing for a step and what brings it, or null if nothing is.</returns>
    /// <exception cref="EnvironmentException">There is none that a run could use.</exception>
    public static async Task<Func<Step, string?>> ObstaclesAsync(CancellationToken token)
    {
        var find = await EngineFailure.ReportAsync(() => FaultSupport.LookAsync(token));
        return step => find([step]).FirstOrDefault(obstacle => obstacle.Certain) is { } certain
            ? $"{certain.Missing}; {certain.Remedy}"
            : null;
    }

    /// <summary>Whether this machine has room for a run of a topology now.</summary>
    public static bool HasRoomFor(Topology topology) => MachineRoom.Look().Holds(topology);

    /// <summary>How many runs this machine has room for at the same time now, at least one.</summary>
    /// <param name="topologies">Of all of them.</param>
    /// <param name="isObserved">Whether their metrics are watched.</param>
    public static int RunsAtOnce(IReadOnlyCollection<Topology> topologies, bool isObserved) => MachineRoom.Look().RunsAtOnce(topologies, isObserved);

    /// <summary>The Docker network in which a container reaches the nodes of a run.</summary>
    public static string NetworkOf(string run) => new RunIdentity(run, Owner: "").Name;

    /// <summary>Until this process ends, nothing that is sent to a run's addresses leaves the machine.</summary>
    /// <exception cref="EnvironmentException">That can't be done here.</exception>
    public static Task FenceAsync(FencePlan plan, CancellationToken token) => SubnetFence.RaiseAsync(plan, token);

    /// <summary>Whether the program of a run still runs on this machine.</summary>
    /// <param name="run">Its id.</param>
    public static bool IsAlive(string run) => RunLock.IsHeld(RunLock.PathOf(run));

    /// <summary>Whether something of a run stands on purpose: it goes on, or its cluster was kept.</summary>
    /// <param name="run">Its id.</param>
    public static bool Stands(string run) => IsAlive(run) || RunLock.IsKept(RunLock.PathOf(run));
}
