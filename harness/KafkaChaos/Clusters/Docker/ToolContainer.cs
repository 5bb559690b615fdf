using System.Collections;
using System.Net;
using System.Security.Cryptography;
using Docker.DotNet;
using Docker.DotNet.Models;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>This program again, in a container beside the nodes: where the engine is on another machine, only there their own addresses can be reached.</summary>
/// <remarks>It shares no folder with this machine, of which the engine may know none: it gets copies of files, and what it made is fetched.</remarks>
internal static class ToolContainer
{
    /// <summary>Where the container has what this program has read from its standard input.</summary>
    public const string InputCopy = "/kafkachaos/input";

    /// <summary>Names the file to which a job of GitHub Actions adds its summary.</summary>
    public const string SummaryVariable = "GITHUB_STEP_SUMMARY";

    /// <summary>The container's own file for that, whose text it hands back at its end.</summary>
    public const string SummaryFile = "/tmp/summary.md";

    /// <summary>Names the engine's socket on the engine's machine, as it does for Testcontainers.</summary>
    public const string SocketVariable = "TESTCONTAINERS_DOCKER_SOCKET_OVERRIDE";

    private const string NameVariable = "KAFKACHAOS_CONTAINER";
    private const string NamePrefix = "kafkachaos-tool-";
    private const string Socket = "/var/run/docker.sock";

    // In most images /var/run is a link, and Docker 29.5.1 can't copy into a container that has a mount below one.
    private const string MountedSocket = "/run/docker.sock";

    // A container starts within seconds, so the program that made an older one was killed.
    private static readonly TimeSpan AbandonedAfter = TimeSpan.FromMinutes(1);

    // Whole families are passed on, so that a new variable can't be forgotten here.
    private static readonly string[] Prefixes = ["KAFKACHAOS_", "OTEL_"];

    private static readonly string[] Variables =
    [
        ImageMirror.Variable, "GITHUB_ACTIONS", "NO_COLOR", .. Model.CiVariables.OfJob, .. Model.CiVariables.RunNumber,
        .. Model.CiVariables.Pipeline,
        "http_proxy", "https_proxy", "no_proxy", "HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY",
    ];

    /// <summary>The name of the container in which this program runs; null on the user's machine.</summary>
    public static string? Current { get; } = ToolImage.IsThis ? Environment.GetEnvironmentVariable(NameVariable) : null;

    /// <summary>The variables that this program and its libraries read, each as <c>NAME=VALUE</c>.</summary>
    internal static IEnumerable<string> Forwarded(IDictionary environment) =>
        from name in environment.Keys.Cast<string>()
        where Variables.Contains(name) || Prefixes.Any(prefix => name.StartsWith(prefix, StringComparison.Ordinal))
        select $"{name}={environment[name]}";

    /// <summary>Gets the image, says where the command will run, and creates its container.</summary>
    /// <returns>The container's name.</returns>
    /// <exception cref="EnvironmentException">There is no image, or the engine's socket is not found on its machine.</exception>
    public static async Task<string> CreateAsync(DockerEngine engine, string[] arguments, CancellationToken token)
    {
        var image = await ToolImage.GetAsync(engine, Console.Error.WriteLine, token);
        await Console.Error.WriteLineAsync(
            $"Docker is on another machine ({engine.Info.Name}), so KafkaChaos runs there, in a container.", CancellationToken.None);
        await RemoveAbandonedAsync(engine, token);

        var name = NamePrefix + RandomNumberGenerator.GetHexString(8, lowercase: true);
        var sockets = Sockets(engine.Endpoint.Address, engine.HasSameKernel, Environment.GetEnvironmentVariable(SocketVariable));
        var refusals = new List<string>();
        foreach (var socket in sockets)
        {
            try
            {
                var parameters = Parameters(image, name, arguments, socket);
                await engine.Client.Containers.CreateContainerAsync(parameters, CancellationToken.None);
                return name;
            }
            catch (DockerApiException missing) when (missing.StatusCode == HttpStatusCode.BadRequest)
            {
                refusals.Add(EngineFailure.Said(missing));
            }
        }

        throw new EnvironmentException(
            "KafkaChaos can't find Docker's socket on Docker's own machine.",
            $"{string.Join(" and ", sockets)}, on {engine.Info.Name}",
            string.Join("; ", refusals),
            "a socket that a container can mount",
            $"set {SocketVariable} to its path there");
    }

    /// <summary>Where the engine's socket may be on the engine's machine, the likeliest place first.</summary>
    /// <param name="address">At which this program reaches the engine.</param>
    /// <param name="hasSameKernel">Otherwise, a socket on this machine only leads to the engine's.</param>
    /// <param name="stated">What the user says; null or empty if nothing.</param>
    internal static IReadOnlyList<string> Sockets(Uri address, bool hasSameKernel, string? stated)
    {
        if (!string.IsNullOrEmpty(stated))
        {
            return [stated];
        }

        if (address.Scheme != "unix" || address.AbsolutePath == Socket)
        {
            return [Socket];
        }

        return hasSameKernel ? [address.AbsolutePath, Socket] : [Socket, address.AbsolutePath];
    }

    /// <summary>Gives the container copies of files, each at its full path.</summary>
    public static Task PutAsync(DockerEngine engine, string name, IReadOnlyDictionary<string, byte[]> files, CancellationToken token)
    {
        // Those among the results come back, and must still be ordinary files then.
        const UnixFileMode ordinary = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead | UnixFileMode.OtherRead;
        var copies = files.ToDictionary(file => file.Key == SavedText.StandardInput ? InputCopy : file.Key, file => file.Value);
        return ContainerFiles.PutAsync(engine.Client.Containers, name, copies, ordinary, token);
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

    // Docker removes a container only after it has run.
    private static async Task RemoveAbandonedAsync(DockerEngine engine, CancellationToken token)
    {
        var filter = new Dictionary<string, IDictionary<string, bool>>
        {
            ["name"] = new Dictionary<string, bool> { [NamePrefix] = true },
            ["status"] = new Dictionary<string, bool> { ["created"] = true },
        };
        var unstarted = await engine.Client.Containers.ListContainersAsync(new() { All = true, Filters = filter }, token);
        foreach (var container in unstarted.Where(container => engine.AgeOf(container.Created) > AbandonedAfter))
        {
            await engine.RemoveAsync(container.ID);
        }
    }

    private static CreateContainerParameters Parameters(string image, string name, string[] arguments, string socket) => new()
    {
        Image = image,
        Name = name,
        Cmd = arguments,
        WorkingDir = Environment.CurrentDirectory,
        Env =
        [
            .. Forwarded(Environment.GetEnvironmentVariables()),
            $"{NameVariable}={name}",
            $"{SummaryVariable}={SummaryFile}",
            $"DOCKER_HOST=unix://{MountedSocket}",
        ],
        OpenStdin = true,
        StdinOnce = true,
        AttachStdin = true,
        HostConfig = new HostConfig
        {
            NetworkMode = "host",
            CgroupnsMode = "host",
            AutoRemove = true,
            Binds = [$"{ControlGroups.Root}:{ControlGroups.Root}"],

            // Docker refuses a mount whose source is missing. For a bind, it would create an empty folder.
            Mounts = [new Mount { Type = "bind", Source = socket, Target = MountedSocket }],

            // Docker would write every record of the user's clients into a log.
            LogConfig = new LogConfig { Type = "none" },
        },
    };
}
