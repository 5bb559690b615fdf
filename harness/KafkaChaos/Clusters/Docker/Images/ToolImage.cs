using System.Diagnostics;
using System.Formats.Tar;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Docker.DotNet.Models;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>The image of this very program, for an engine on another machine.</summary>
internal static class ToolImage
{
    private const string Kind = "kafkachaos.kind=tool";
    private const string CannotBeMade = "The image of KafkaChaos cannot be made.";

    /// <summary>Whether this program runs from it.</summary>
    public static bool IsThis { get; } = Environment.GetEnvironmentVariable("KAFKACHAOS_IMAGE") == "1";

    // Another for every other build. A layer can change without those above it.
    private static string Reference => field ??= $"kafkachaos/tool:{BuildOf(Assembly.GetEntryAssembly()!)}";

    /// <returns>The image's name.</returns>
    /// <exception cref="EnvironmentException">It cannot be made.</exception>
    public static async Task<string> GetAsync(DockerEngine engine, Action<string> say, CancellationToken token)
    {
        if (await ImageSource.IsHereAsync(engine, Reference, token))
        {
            return Reference;
        }

        await (AgentProgram.Here.IsSelfContained ? BuildOnDebianAsync(engine, say, token) : BuildWithSdkAsync(engine, say, token));
        await OwnImage.RemoveOldAsync(engine, Kind, Reference, token);
        return Reference;
    }

    // A release archive has no SDK, but it brings its runtime.
    private static async Task BuildOnDebianAsync(DockerEngine engine, Action<string> say, CancellationToken token)
    {
        var needed = RuntimeOf(engine.Info.Architecture);
        var own = RuntimeOf(RuntimeInformation.ProcessArchitecture == Architecture.Arm64 ? "arm64" : "x64");
        if (needed != own)
        {
            throw new EnvironmentException(
                CannotBeMade,
                engine.Info.Name,
                $"Docker runs on {needed}, and this archive is for {own}",
                "the same kind of processor on both machines",
                $"run the archive for {needed} on Docker's machine, or run KafkaChaos from a clone");
        }

        const string Program = """
            COPY app /app
            ENV KAFKACHAOS_IMAGE=1
            ENTRYPOINT ["/app/KafkaChaos.Tool"]

            """;
        var withTls = OwnImage.Install("ca-certificates") + Program;
        var recipe = new ImageRecipe(Reference, AgentImage.Pulled, withTls, Program, Kind, WriteOwnFiles);
        if (await new OwnImage(engine, AppContext.BaseDirectory, say).MakeAsync(recipe, token) is { } refusals)
        {
            throw new EnvironmentException(
                CannotBeMade,
                Reference,
                string.Join('\n', refusals),
                $"the image {AgentImage.Pulled}, and Debian's packages",
                $"make them reachable, or name mirrors in {ImageMirror.Variable} and {OwnImage.DebianMirror}");
        }
    }

    private static void WriteOwnFiles(TarWriter context)
    {
        var folder = AgentProgram.Here.Framework;
        foreach (var path in Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories))
        {
            using var file = File.OpenRead(path);
            OwnImage.Write(context, $"app/{Path.GetRelativePath(folder, path)}", file);
        }
    }

    private static string RuntimeOf(string? architecture) => architecture is "aarch64" or "arm64" ? "linux-arm64" : "linux-x64";

    private static async Task BuildWithSdkAsync(DockerEngine engine, Action<string> say, CancellationToken token)
    {
        say($"image {Reference}: building");
        var work = Directory.CreateTempSubdirectory("kafkachaos-image-").FullName;
        var (archive, runtime) = (Path.Combine(work, "image.tar"), RuntimeOf(engine.Info.Architecture));
        try
        {
            var project = LibraryProgram.IsRunning
                ? LibraryProgram.Here!.CopyForImage(Path.Combine(work, "app"), runtime)
                : Path.Combine(AppContext.BaseDirectory, "image", "Tool.proj");
            await PublishAsync(project, archive, runtime, token);
            await using var file = File.OpenRead(archive);
            if (await HostImages.LoadAsync(engine, file, token) is { } error)
            {
                throw new EnvironmentException(
                    CannotBeMade, Reference, error, "an engine that loads the image", "check the free space on Docker's machine");
            }
        }
        finally
        {
            Directory.Delete(work, recursive: true);
        }
    }

    private static async Task PublishAsync(string project, string archive, string runtime, CancellationToken token)
    {
        var dotnet = LibraryProgram.Dotnet;
        string[] arguments =
        [
            "msbuild", project, "-t:PublishContainer", "-nodeReuse:false", "-verbosity:minimal",
            $"-p:ContainerArchiveOutputPath={archive}",
            $"-p:ContainerImageTag={Reference.Split(':')[1]}",
            $"-p:ContainerRuntimeIdentifier={runtime}",
        ];
        var start = new ProcessStartInfo(dotnet, arguments) { WorkingDirectory = Path.GetDirectoryName(project) };
        var ended = await ChildProcess.RunAsync(start, "", token);
        if (ended.ExitStatus.ExitCode != 0)
        {
            var errors = $"{ended.StandardOutput}\n{ended.StandardError}".Split('\n').Where(line => line.Contains("error", StringComparison.OrdinalIgnoreCase)).Select(line => line.Trim()).Distinct().Take(3);
            throw new EnvironmentException(
                CannotBeMade,
                $"{dotnet} msbuild {project} -t:PublishContainer",
                string.Join("\n            ", errors),
                "the .NET SDK, and Microsoft's image of the .NET runtime",
                "install the SDK; or name another image of the runtime in ContainerBaseImage, "
                    + "such as registry.example.com/dotnet/runtime:11.0");
        }
    }

    private static string BuildOf(Assembly program)
    {
        var library = typeof(ToolImage).Assembly;
        var layers = library.GetReferencedAssemblies()
            .Where(name => name.Name!.StartsWith(nameof(KafkaChaos), StringComparison.Ordinal))
            .Select(Assembly.Load);
        byte[] ids = [.. layers.Append(library).Append(program).SelectMany(IdOf)];
        return Convert.ToHexStringLower(SHA256.HashData(ids))[..24];

        static byte[] IdOf(Assembly assembly) => assembly.ManifestModule.ModuleVersionId.ToByteArray();
    }
}
