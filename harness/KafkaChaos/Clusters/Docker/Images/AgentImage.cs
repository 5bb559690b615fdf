using System.Formats.Tar;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Docker.DotNet;
using Docker.DotNet.Models;

namespace KafkaChaos.Clusters;

/// <summary>The agent's image, named by its content, so that every checkout and every program with the same agent shares one: made by the engine on a pulled Debian; where none can be pulled, on the base that <c>offline/images</c> makes.</summary>
/// <param name="engine">Has it, or makes it.</param>
/// <param name="home">The project's folder, which holds <c>offline/images/build</c>; null where it is not at hand.</param>
/// <param name="say">Told what takes time, a line each.</param>
internal sealed class AgentImage(DockerEngine engine, string? home, Action<string> say)
{
    /// <summary>On every image of the agent.</summary>
    public const string Kind = "kafkachaos.kind=agent";

    /// <summary>The official image that it is built on.</summary>
    public const string Pulled = "debian:trixie-slim";

    /// <summary>The packages that the agent runs and a slim Debian lacks.</summary>
    public const string DebianPackages = "e2fsprogs iproute2 iptables";

    private static readonly string Packages = OwnImage.Install(DebianPackages);

    private const string Libraries = "/opt/libraries";

    private static readonly AgentProgram Content = AgentProgram.Here;

    // A runtime that a distribution built itself may need libunwind, musl or a newer glibc. Then it is started by this
    // machine's loader with this machine's libraries, and the programs that the agent runs keep Debian's. The runtime
    // looks for its files beside the running program and demands that it is called dotnet, so the loader takes that
    // place. Debian's libraries are tried first because a glibc before 2.33 lacks calls that the agent makes.
    private static readonly string UseOwnLibraries = $"""
        mv /opt/dotnet/dotnet {Libraries}/; \
        mv {Libraries}/{SystemLibraries.Loader} /opt/dotnet/dotnet; \
        ln -s /opt/dotnet/host /opt/dotnet/shared {Libraries}/; \
        start='/opt/dotnet/dotnet --library-path {Libraries} {Libraries}/dotnet {Content.Command[^1]}'; \
        $start
        """;

    // An archive has Microsoft's portable runtime, which needs nothing that Debian lacks.
    private static readonly string Program = $"""
        COPY opt /opt
        ENV DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1 DOTNET_EnableDiagnostics=0 DOTNET_TieredPGO=0
        ENTRYPOINT ["/bin/sh", "/opt/agent/start"]
        RUN set -e; \
            start='{string.Join(' ', Content.Command)}'; \
            if ! $start; then {(Content.IsSelfContained ? "exit 1" : UseOwnLibraries)}; fi; \
            printf 'exec %s "$@"' "$start" > /opt/agent/start

        """;

    // One build at a time in this process; of two processes the second finds the engine's cache filled.
    private static readonly SemaphoreSlim Turn = new(1);

    /// <summary>Where the base is pulled from.</summary>
    internal ImageMirror Mirror { get; init; } = ImageMirror.Parse(Environment.GetEnvironmentVariable(ImageMirror.Variable));

    /// <summary>Another for every other agent, runtime or recipe.</summary>
    public static string Name { get; } = $"kafkachaos/agent:{Key()}";

    /// <summary>What it is called.</summary>
    internal string Reference { get; init; } = Name;

    /// <returns>The image's name.</returns>
    /// <exception cref="EnvironmentException">It can be made in no way.</exception>
    public async Task<string> GetAsync(CancellationToken token)
    {
        await Turn.WaitAsync(token);
        try
        {
            if (!await IsHereAsync(token))
            {
                await MakeAsync(token);
                await OwnImage.RemoveOldAsync(engine, Kind, Reference, token);
            }

            return Reference;
        }
        finally
        {
            Turn.Release();
        }
    }

    /// <summary>Whether it is at hand.</summary>
    public Task<bool> IsHereAsync(CancellationToken token) => ImageSource.IsHereAsync(engine, Reference, token);

    private async Task MakeAsync(CancellationToken token)
    {
        if (Content.Missing is { } missing)
        {
            throw Refused([missing], "run KafkaChaos on an installed .NET runtime (dotnet --list-runtimes)");
        }

        var libraries = Content.IsSelfContained
            ? new Dictionary<string, string>()
            : await SystemLibraries.FindAsync(Content.Binaries, token);
        var recipe = new ImageRecipe(
            Reference, Pulled, Packages + Program, Program, Kind, context => WriteFiles(context, libraries));
        if (await new OwnImage(engine, home, say) { Mirror = Mirror }.MakeAsync(recipe, token) is { } refusals)
        {
            throw Refused(refusals, $"make a registry of images reachable that has {Pulled} (or name one in {ImageMirror.Variable}), and Debian's packages (or name a mirror in {OwnImage.DebianMirror})");
        }
    }

    private static void WriteFiles(TarWriter context, IReadOnlyDictionary<string, string> libraries)
    {
        foreach (var (name, path) in libraries)
        {
            using var library = File.OpenRead(path);
            OwnImage.Write(context, $"{Libraries.TrimStart('/')}/{name}", library);
        }

        foreach (var (path, content) in Content.Files())
        {
            using var data = new MemoryStream(content);
            OwnImage.Write(context, path, data);
        }
    }

    private EnvironmentException Refused(IEnumerable<string> seen, string remedy) => new(
        "The agent's image cannot be made.", Reference, string.Join('\n', seen).Replace("\n", "\n            ", StringComparison.Ordinal), "a Debian on which the engine can build it", $"{remedy}; scenarios that only kill, stop and start nodes run without it");

    private static string Key()
    {
        var program = AgentProgram.Here.Assembly is { Length: > 0 } path && File.Exists(path) ? Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(path))) : "none";
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{Pulled}\n{Packages}{Program}{program}\n{Environment.Version} {RuntimeInformation.RuntimeIdentifier}")))[..32];
    }
}
