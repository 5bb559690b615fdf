using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>What the engine says of itself and of its control groups.</summary>
internal static class EngineFacts
{
    /// <summary>The subject of the fact about the engine's control groups.</summary>
    public const string Groups = "control groups";

    private const string Needed = "Docker Engine 20.10 or newer (API 1.41)";

    /// <summary>Connects to the engine as a run does.</summary>
    /// <returns>The engine, which the caller disposes of; or null and the fact that says why there is none.</returns>
    public static async Task<(DockerEngine? Engine, MachineFact? Problem)> ConnectAsync(CancellationToken token)
    {
        try
        {
            return (await EngineSupport.ConnectAsync(token), null);
        }
        catch (EnvironmentException problem) when (ToolImage.IsThis || problem is not EngineElsewhereException)
        {
            return (null, Of(problem));
        }
        catch (Exception problem) when (!token.IsCancellationRequested && problem is not EngineElsewhereException)
        {
            return (null, new("Docker", FactState.Missing, $"{problem.GetType().Name}: {problem.Message}", Needed, "start Docker, until this works: docker info"));
        }
    }

    public static IEnumerable<MachineFact> Of(DockerEngine engine)
    {
        var info = engine.Info;
        yield return new("Docker", FactState.Good, $"Docker Engine {info.ServerVersion} (API {engine.Endpoint.ApiVersion}) at {engine.Endpoint.Address}", Needed, null);
        yield return new("kernel", FactState.Good, $"Docker and this machine share {info.KernelVersion} ({info.OperatingSystem})", "one kernel for both, so that clients reach the containers' own addresses", null);
        yield return ControlGroups(info.CgroupVersion ?? "1", info.CgroupDriver);
        if (Confined(info.SecurityOptions ?? []) is { } confined)
        {
            yield return confined;
        }

        if (LabelsContainers(info.SecurityOptions ?? []))
        {
            yield return new("SELinux", FactState.Good, "Docker labels its containers. The agent runs without a label (label=disable); this was never tested with SELinux", "an agent that may enter other containers", null);
        }
    }

    /// <summary>Whether SELinux keeps containers from each other, by the engine's labels.</summary>
    /// <param name="options">As <see cref="Confined"/>.</param>
    public static bool LabelsContainers(IEnumerable<string> options) => options.SelectMany(option => option.Split(',')).Contains("name=selinux");

    /// <summary>Whether a container may begin in this machine's network and leave it: no user is mapped, and SELinux does not keep it in.</summary>
    /// <param name="options">As <see cref="Confined"/>.</param>
    public static bool LetsContainersLink(IReadOnlyCollection<string> options) => Confined(options) is null && !LabelsContainers(options);

    public static MachineFact ControlGroups(string version, string driver)
    {
        const string needed = "a driver that puts each node into its zone's group";
        return driver is "cgroupfs" or "systemd"
            ? new(Groups, FactState.Good, $"version {version}, driver {driver}", needed, null)
            : new(Groups, FactState.Limited, $"version {version}, driver {driver}", needed, "run Docker as root, or with control groups version 2 and systemd. Otherwise pause and power-off don't work");
    }

    /// <summary>Null where the engine is not confined.</summary>
    /// <param name="options">As the engine lists them, such as <c>name=seccomp,profile=default</c>.</param>
    public static MachineFact? Confined(IEnumerable<string> options)
    {
        var names = options.SelectMany(option => option.Split(',')).Where(part => part is "name=rootless" or "name=userns").ToList();
        return names.Count == 0 ? null : new(
            "Docker's rights",
            FactState.Limited,
            names.Contains("name=rootless") ? "Docker runs rootless" : "Docker maps users (userns-remap)",
            "Docker running as root: the agent enters the nodes' networks, freezes zones and creates disks",
            "run Docker as root. Kills, stops and starts work without it");
    }

    public static MachineFact Of(EnvironmentException problem) =>
        new("Docker", FactState.Missing, $"{problem.What} {problem.Where} {problem.Seen}", problem.Expected, problem.Remedy);
}
