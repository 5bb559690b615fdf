using System.Text.RegularExpressions;
using Docker.DotNet;
using Docker.DotNet.Models;

namespace KafkaChaos.Clusters;

/// <summary>Runs a script as root on an engine's machine, in a short-lived container of an image that is there.</summary>
internal static class EngineShell
{
    // The exit code can't tell a script that failed from a shell that never started.
    private const string Started = "started\n";

    /// <returns>What the script printed, or else why it did not run.</returns>
    public static Task<(string Output, string? Failure)> RunAsync(
        DockerEngine engine, string run, string script, CancellationToken token) =>
        RunAsync(engine, run, image => ControlGroupSweep.Parameters(image, run, $"echo {Started}{script}", engine.SystemdDriver), token);

    /// <summary>The same for a script that changes the machine's network by <c>ip</c>, and has no other right.</summary>
    public static Task<(string Output, string? Failure)> RunInNetworkAsync(
        DockerEngine engine, string run, string script, CancellationToken token) => RunAsync(engine, run, image =>
        {
            // An image without that program counts as one in which no shell starts.
            var parameters = ControlGroupSweep.Parameters(image, run, $"ip link >/dev/null || exit; echo {Started}{script}", false);
            parameters.HostConfig!.NetworkMode = "host";
            parameters.HostConfig.CapAdd = ["NET_ADMIN"];
            parameters.HostConfig.Binds = [];
            return parameters;
        }, token);

    private static async Task<(string Output, string? Failure)> RunAsync(
        DockerEngine engine, string run, Func<string, CreateContainerParameters> parametersOf, CancellationToken token)
    {
        var images = await engine.Client.Images.ListImagesAsync(new ImagesListParameters(), token);
        var names = images.SelectMany(image => image.RepoTags ?? []);
        string? failure = null;
        var mirror = Environment.GetEnvironmentVariable(ImageMirror.Variable);
        foreach (var image in Candidates(names, engine.NodeImageOfRun.GetValueOrDefault(run), mirror))
        {
            try
            {
                var (output, errors) = await RunContainerAsync(engine, parametersOf(image), token);
                if (output.StartsWith(Started, StringComparison.Ordinal))
                {
                    return (output[Started.Length..], null);
                }

                failure ??= $"no shell starts in {image}: {errors.Trim()}";
            }
            catch (DockerApiException refused)
            {
                failure ??= $"no shell starts in {image}: {EngineFailure.Said(refused)}";
            }
        }

        return ("", failure ?? "Docker has no image of the agent or of a node");
    }

    /// <summary>The images to try, in order. Those of clients and of Prometheus may lack a shell.</summary>
    /// <param name="names">Of all images that the engine has.</param>
    /// <param name="ofNodes">What the run's nodes ran, if known. With a team's image and no agent, there is no other.</param>
    /// <param name="mirror">As the user named it. A bad name must not stop a cleanup, so it is not parsed.</param>
    internal static IEnumerable<string> Candidates(IEnumerable<string> names, string? ofNodes, string? mirror = null) => names
        .Where(name => IsTrusted(name, mirror))
        .Append(ofNodes)
        .OfType<string>()
        .OrderByDescending(name => name == AgentImage.Name)
        .ThenByDescending(name => name.StartsWith("kafkachaos/", StringComparison.Ordinal))
        .ThenByDescending(name => name == ofNodes);

    /// <summary>Runs a container to its end, and removes it.</summary>
    public static async Task<(string Output, string Errors)> RunContainerAsync(
        DockerEngine engine, CreateContainerParameters parameters, CancellationToken token)
    {
        // The engine's default driver may keep nothing that can be read back.
        parameters.HostConfig!.LogConfig = new LogConfig { Type = "json-file" };

        // Not to be cancelled half way: the engine would make it all the same, and nobody would remove it.
        var containers = engine.Client.Containers;
        var made = await containers.CreateContainerAsync(parameters, CancellationToken.None);
        try
        {
            await containers.StartContainerAsync(made.ID, new ContainerStartParameters(), CancellationToken.None);
            await containers.WaitContainerAsync(made.ID, token);
            var both = new ContainerLogsParameters { ShowStdout = true, ShowStderr = true };
            using var log = await containers.GetContainerLogsAsync(made.ID, both, token);
            return await log.ReadOutputToEndAsync(token);
        }
        finally
        {
            await engine.RemoveAsync(made.ID);
        }
    }

    // The container gets rights over the machine, so only an image will do that a run would use anyway.
    private static bool IsTrusted(string name, string? mirror)
    {
        var prefix = $"{mirror?.TrimEnd('/')}/";
        return AgentOrNode.IsMatch(name.StartsWith(prefix, StringComparison.Ordinal) ? name[prefix.Length..] : name);
    }

    private static Regex AgentOrNode => field ??= new(
        "^(kafkachaos/(agent|base|tool|(apache-)?(kafka|zookeeper))|zookeeper|apache/kafka):[^/]+$");
}
