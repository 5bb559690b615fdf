using System.Formats.Tar;
using System.Runtime.InteropServices;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>The images of clients: a team's own is pulled, and that of a ready client is built from published packages.</summary>
/// <param name="engine">Has them, or makes them.</param>
/// <param name="releases">The images of Kafka, which have its Java client.</param>
internal sealed class ClientImages(DockerEngine engine, IReadOnlyDictionary<Release, NodeImage> releases)
{
    private const string Kind = "kafkachaos.kind=client";
    private const string Debian = "debian:bookworm-slim";
    private const string NativeLibrary = "librdkafka.so";

    // A Dockerfile needs a line after FROM to make an image of its own.
    private const string Unbuffered = "ENV PYTHONUNBUFFERED=1\n";
    private const string Modules = "ENV NODE_PATH=/node_modules\n";

    private readonly Dictionary<string, string> _pulled = [];

    /// <summary>Null if the client is not Java's.</summary>
    public NodeImage? JavaOf(ClientLaunch launch) => launch switch
    {
        { RunsIn: { } release } => releases[release],
        { Program.JavaRelease: { } version } => releases[new(NodeKind.Kafka, version)],
        _ => null,
    };

    /// <summary>The image of any client but Java's.</summary>
    public string Of(ClientProgram program) => program.Image is { } own ? _pulled[own] : RecipeOf(program.Library!).Reference;

    /// <summary>Gets those that the engine lacks.</summary>
    /// <exception cref="EnvironmentException">One can't be had.</exception>
    public async Task GetAsync(Load? load, string? home, Action<string> say, CancellationToken cancellationToken)
    {
        var programs = (load?.Programs ?? []).Select(client => client.Program).ToList();
        foreach (var library in programs.Select(program => program.Behavior).Except([ClientLibrary.Java]))
        {
            var recipe = RecipeOf(library);
            if (!await ImageSource.IsHereAsync(engine, recipe.Reference, cancellationToken)
                && await new OwnImage(engine, home, say).MakeAsync(recipe, cancellationToken) is { } refusals)
            {
                throw new EnvironmentException(
                    $"The image of the client {library.Name} can't be built.",
                    recipe.Reference,
                    string.Join('\n', refusals).Replace("\n", "\n            ", StringComparison.Ordinal),
                    $"{recipe.Pulled} or Debian's packages, and the library's own package",
                    $"name your mirrors in {ImageMirror.Variable}, {OwnImage.DebianMirror} and {OwnImage.NpmRegistry}");
            }
        }

        foreach (var image in programs.Select(program => program.Image).OfType<string>().Distinct())
        {
            _pulled[image] = await PullAsync(image, "a client in load", say, cancellationToken);
        }
    }

    internal static ImageRecipe RecipeOf(ClientLibrary library)
    {
        var version = library.Version ?? Confluent.Kafka.Library.VersionString;
        var name = $"kafkachaos/{library.Name}:{version}";
        if (library == ClientLibrary.KafkaJs)
        {
            var install = $"ARG {OwnImage.NpmRegistry}\n"
                + $"RUN npm install --prefix /opt/client --ignore-scripts --no-audit --no-fund kafkajs@{version}\n"
                + "ENV NODE_PATH=/opt/client/node_modules\n";
            return new(name, "node:26-bookworm-slim", install, Modules, Kind, _ => { })
            {
                Offline = ("kafkachaos/node:bookworm", "node"),
            };
        }

        // Python calls librdkafka directly, so the library is the very one that KafkaChaos has from NuGet.
        var isNative = library == ClientLibrary.Librdkafka;
        var packages = isNative ? "python3 libsasl2-2" : "python3 python3-kafka python3-lz4 python3-snappy python3-zstandard";
        var rest = isNative ? $"COPY {NativeLibrary} /opt/{NativeLibrary}\n{Unbuffered}" : Unbuffered;
        return new(name, Debian, OwnImage.Install(packages) + rest, rest, Kind, isNative ? WriteLibrdkafka : _ => { })
        {
            Offline = ("kafkachaos/python:bookworm", "python"),
        };
    }

    // The plain one for x64 needs a libsasl2 that Debian doesn't have.
    private static void WriteLibrdkafka(TarWriter context)
    {
        var runtime = $"linux-{RuntimeInformation.OSArchitecture.ToString().ToLowerInvariant()}";
        var paths =
            from folder in new[] { Path.Combine(AppContext.BaseDirectory, "runtimes", runtime, "native"), AppContext.BaseDirectory }
            from file in new[] { $"centos8-{NativeLibrary}", NativeLibrary }
            select Path.Combine(folder, file);
        using var library = File.OpenRead(paths.FirstOrDefault(File.Exists) ?? throw new EnvironmentException(
            "The image of the client librdkafka can't be built.",
            AppContext.BaseDirectory,
            $"no {NativeLibrary} for {runtime}",
            "the files of the package librdkafka.redist",
            "build the program again, without trimming its runtimes folder"));
        OwnImage.Write(context, NativeLibrary, library);
    }

    /// <returns>The name under which the engine has it.</returns>
    public async Task<string> PullAsync(string image, string user, Action<string> say, CancellationToken cancellationToken)
    {
        var served = ImageMirror.Parse(Environment.GetEnvironmentVariable(ImageMirror.Variable)).Serving(image);
        foreach (var name in new[] { image, served })
        {
            if (await ImageSource.IsHereAsync(engine, name, cancellationToken))
            {
                return name;
            }
        }

        return await new ImagePull(engine, say).PullAsync(served, cancellationToken) is { } failure
            ? throw new EnvironmentException(
                $"The image {served} can't be pulled.",
                $"image of {user}",
                failure.Seen,
                "an image that Docker has, or can pull",
                $"{failure.Remedy(served)}; or build it")
            : served;
    }
}
