using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Refuses engines that speak Docker's API, but on which a run would fail only minutes later.</summary>
internal static class EngineSupport
{
    private const string SnapFolder = "/var/snap/docker/";

    /// <exception cref="EnvironmentException">There is no engine on which a cluster can be launched.</exception>
    public static Task<DockerEngine> ConnectAsync(CancellationToken cancellationToken) =>
        DockerEngine.ConnectAsync(engine => RequireAsync(engine, cancellationToken), cancellationToken);

    /// <summary>The error of a machine without an engine that a run can use. It names what works all the same.</summary>
    public static EnvironmentException NoEngine(string what, string where, string seen, string expected, string remedy) =>
        new(what, where, seen, expected, $"{remedy}; {ToolName.Here} plan needs no Docker")
        {
            Unavailable = new(Prerequisite.Engine, remedy),
        };

    /// <returns>What is missing, in one sentence; null if nothing is.</returns>
    internal static string? Obstacle(IEnumerable<string> components, ICollection<string> securityOptions, string? dataFolder)
    {
        if (components.Any(name => name.StartsWith("Podman", StringComparison.Ordinal)))
        {
            return "KafkaChaos needs Docker Engine, because it can't break or watch nodes through Podman's socket.";
        }

        // AppArmor doesn't let a confined daemon give such a container its own profile (Launchpad bug 1908448).
        var hasAppArmor = securityOptions.SelectMany(option => option.Split(',')).Contains("name=apparmor");
        if (hasAppArmor && dataFolder?.StartsWith(SnapFolder, StringComparison.Ordinal) == true)
        {
            return "KafkaChaos can't use Docker from the snap, which starts no container that has no-new-privileges.";
        }

        // From its own image, the tool runs inside the engine's network namespace and reaches the nodes.
        return securityOptions.Contains("name=rootless") && !ToolImage.IsThis
            ? "KafkaChaos needs a Docker daemon that runs as root, because rootless Docker hides the nodes' addresses."
            : null;
    }

    private static async Task RequireAsync(DockerEngine engine, CancellationToken cancellationToken)
    {
        var version = await engine.Client.System.GetVersionAsync(cancellationToken);
        var components = (version.Components ?? []).Select(component => component.Name);
        if (Obstacle(components, engine.Info.SecurityOptions ?? [], engine.Info.DockerRootDir) is { } obstacle)
        {
            throw NoEngine(
                obstacle,
                engine.Endpoint.Address.OriginalString,
                $"version {engine.Info.ServerVersion}",
                "Docker Engine 20.10 or newer from apt or dnf, whose daemon runs as root",
                "install it, join the group docker, and set DOCKER_HOST=unix:///var/run/docker.sock");
        }
    }
}
