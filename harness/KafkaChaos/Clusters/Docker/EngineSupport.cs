namespace KafkaChaos.Clusters;

/// <summary>Refuses engines that speak Docker's API, but on which a run would fail only minutes later.</summary>
internal static class EngineSupport
{
    /// <exception cref="EnvironmentException">There is no engine on which a cluster can be launched.</exception>
    public static async Task<DockerEngine> ConnectAsync(CancellationToken cancellationToken)
    {
        var engine = await DockerEngine.ConnectAsync(cancellationToken);
        try
        {
            var version = await engine.Client.System.GetVersionAsync(cancellationToken);
            var components = (version.Components ?? []).Select(component => component.Name);
            if (Obstacle(components, engine.Info.SecurityOptions ?? []) is not { } obstacle)
            {
                return engine;
            }

            throw new EnvironmentException(
                obstacle,
                engine.Endpoint.Address.OriginalString,
                $"version {engine.Info.ServerVersion}",
                "Docker Engine 20.10 or newer, whose daemon runs as root",
                "install it, join the group docker, and set DOCKER_HOST=unix:///var/run/docker.sock");
        }
        catch
        {
            engine.Dispose();
            throw;
        }
    }

    /// <returns>What is missing, in one sentence; null if nothing is.</returns>
    internal static string? Obstacle(IEnumerable<string> components, IEnumerable<string> securityOptions)
    {
        if (components.Any(name => name.StartsWith("Podman", StringComparison.Ordinal)))
        {
            return "KafkaChaos needs Docker Engine, because it can't break or watch nodes through Podman's socket.";
        }

        // From its own image, the tool runs inside the engine's network namespace and reaches the nodes.
        return securityOptions.Contains("name=rootless") && !ToolImage.IsThis
            ? "KafkaChaos needs a Docker daemon that runs as root, because rootless Docker hides the nodes' addresses."
            : null;
    }
}
