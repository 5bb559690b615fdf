using System.Collections;
using Docker.DotNet;
using Docker.DotNet.Models;

namespace KafkaChaos.Clusters;

/// <summary>This program again, in a container beside the nodes: where the engine is on another machine, only there their own addresses can be reached.</summary>
/// <remarks>It shares no folder with this machine, of which the engine may know none: it gets copies of files, and what it made is fetched.</remarks>
internal static class ToolContainer
{
    private const string Socket = "/var/run/docker.sock";

    // Whole families are passed on, so that a new variable can't be forgotten here.
    private static readonly string[] Prefixes = ["KAFKACHAOS_", "OTEL_"];

    private static readonly string[] Variables =
    [
        ImageMirror.Variable, "CI", "GITHUB_ACTIONS", "NO_COLOR",
        "http_proxy", "https_proxy", "no_proxy", "HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY",
    ];

    /// <summary>The variables that this program and its libraries read, each as <c>NAME=VALUE</c>.</summary>
    internal static IEnumerable<string> Forwarded(IDictionary environment) =>
        from name in environment.Keys.Cast<string>()
        where Variables.Contains(name) || Prefixes.Any(prefix => name.StartsWith(prefix, StringComparison.Ordinal))
        select $"{name}={environment[name]}";

    /// <param name="endpoint">The engine.</param>
    /// <param name="arguments">As this program got them.</param>
    /// <param name="files">What it reads, by full path.</param>
    /// <param name="results">A folder that it makes or adds to, by full path; null for none.</param>
    /// <param name="token">Has it end as Ctrl-C does.</param>
    /// <returns>Its exit code.</returns>
    public static async Task<int> RunAsync(DockerEndpoint endpoint, string[] arguments, IReadOnlyDictionary<string, byte[]> files, string? results, CancellationToken token)
    {
        using var engine = await DockerEngine.ConnectAnywhereAsync(endpoint, token);
        var containers = engine.Client.Containers;
        var made = await containers.CreateContainerAsync(await PrepareAsync(engine, arguments, token), CancellationToken.None);
        try
        {
            await ContainerFiles.PutAsync(containers, made.ID, files, token);
            using var output = await containers.AttachContainerAsync(made.ID, new ContainerAttachParameters { Stream = true, Stdout = true, Stderr = true }, token);
            await containers.StartContainerAsync(made.ID, new ContainerStartParameters(), CancellationToken.None);
            await using (token.Register(() => _ = containers.KillContainerAsync(made.ID, new ContainerKillParameters { Signal = "SIGINT" }, CancellationToken.None)))
            {
                await output.CopyOutputToAsync(Stream.Null, Console.OpenStandardOutput(), Console.OpenStandardError(), CancellationToken.None);
            }

            var ended = await containers.WaitContainerAsync(made.ID, CancellationToken.None);
            if (results is not null)
            {
                await FetchAsync(containers, made.ID, results);
            }

            return (int)ended.StatusCode;
        }
        finally
        {
            await engine.RemoveAsync(made.ID);
        }
    }

    /// <summary>Gets the image, and says where the command will run.</summary>
    public static async Task<CreateContainerParameters> PrepareAsync(DockerEngine engine, string[] arguments, CancellationToken token)
    {
        var image = await ToolImage.GetAsync(engine, Console.Error.WriteLine, token);
        await Console.Error.WriteLineAsync(
            $"Docker is on another machine ({engine.Info.Name}), so KafkaChaos runs there, in a container.");
        return Parameters(image, arguments, engine.Endpoint);
    }

    /// <summary>Copies the folder of results to the same place on this machine.</summary>
    public static async Task FetchAsync(IContainerOperations containers, string id, string folder)
    {
        try
        {
            await ContainerFiles.FetchAsync(containers, id, folder, Path.GetDirectoryName(folder)!, CancellationToken.None);
        }
        // It refused what it was asked for, and made nothing.
        catch (DockerContainerNotFoundException)
        {
        }
    }

    private static CreateContainerParameters Parameters(string image, string[] arguments, DockerEndpoint endpoint) => new()
    {
        Image = image,
        Cmd = arguments,
        WorkingDir = Environment.CurrentDirectory,
        Env = [.. Forwarded(Environment.GetEnvironmentVariables())],
        HostConfig = new HostConfig
        {
            NetworkMode = "host",
            CgroupnsMode = "host",
            // Where the engine's socket is on its own machine, no address on a network says, and none of a virtual machine's.
            Binds = [$"{(endpoint.Address.Scheme == "unix" && OperatingSystem.IsLinux() ? endpoint.Address.AbsolutePath : Socket)}:{Socket}", $"{ControlGroups.Root}:{ControlGroups.Root}"],
        },
    };
}
