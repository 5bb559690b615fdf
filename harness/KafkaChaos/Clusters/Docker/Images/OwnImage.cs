using System.Formats.Tar;
using System.Text;
using Docker.DotNet;
using Docker.DotNet.Models;

namespace KafkaChaos.Clusters;

/// <summary>An image that this program has the engine make.</summary>
/// <param name="Reference">What it is called.</param>
/// <param name="Pulled">The official image that it is made on, where that can be pulled.</param>
/// <param name="OnPulled">The lines of its Dockerfile behind the first.</param>
/// <param name="OnOffline">The same on <see cref="OwnImage.Offline"/>; null where that does not fit.</param>
/// <param name="Kind">A label, as <c>name=value</c>.</param>
/// <param name="Files">Writes what these lines copy.</param>
internal sealed record ImageRecipe(string Reference, string Pulled, string OnPulled, string? OnOffline, string Kind, Action<TarWriter> Files)
{
    /// <summary>What <c>offline/images/build</c> makes for it to stand on, and the word that asks for it.</summary>
    public (string Reference, string Word) Offline { get; init; } = (OwnImage.Offline, "base");
}

/// <summary>Makes images on a pulled base; where none can be pulled, on the one that <c>offline/images</c> makes.</summary>
/// <param name="engine">Pulls and builds.</param>
/// <param name="home">The project's folder, which holds <c>offline/images/build</c>; null where it is not at hand.</param>
/// <param name="say">Told what takes time, a line each.</param>
internal sealed class OwnImage(DockerEngine engine, string? home, Action<string> say)
{
    /// <summary>Debian with Java 17 and what the agent runs.</summary>
    public const string Offline = "kafkachaos/base:bookworm";

    /// <summary>The one that <see cref="Offline"/> has.</summary>
    public const int OfflineJava = 17;

    /// <summary>What <c>offline/images/base</c> reads, too.</summary>
    public const string DebianMirror = "KAFKACHAOS_DEBIAN_MIRROR";

    /// <summary>What npm itself reads.</summary>
    public const string NpmRegistry = "npm_config_registry";

    /// <summary>Lets every user read and execute a file.</summary>
    public const UnixFileMode Everybody = UnixFileMode.UserRead | UnixFileMode.GroupRead | UnixFileMode.OtherRead
        | UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    // Of older programs, which others on this machine may still use.
    private const int OthersKept = 4;

    /// <summary>The variables that tell programs of a proxy, which the engine's build knows by the same names.</summary>
    private static readonly string[] Proxies = ["http_proxy", "https_proxy", "no_proxy"];

    /// <summary>Where the base is pulled from.</summary>
    public ImageMirror Mirror { get; init; } = ImageMirror.Parse(Environment.GetEnvironmentVariable(ImageMirror.Variable));

    /// <summary>Lines of a Dockerfile that install Debian's packages.</summary>
    /// <param name="packages">With spaces between them.</param>
    /// <param name="then">More for the same layer, each command with a semicolon at its end.</param>
    public static string Install(string packages, string then = "") => $"""
        ARG debian_mirror=
        RUN set -e; \
            if [ -n "$debian_mirror" ]; then rm -f /etc/apt/sources.list.d/*; . /etc/os-release; echo "deb $debian_mirror $VERSION_CODENAME main" > /etc/apt/sources.list; fi; \
            apt-get update --quiet --option Acquire::Retries=3; \
            apt-get install --yes --quiet --no-install-recommends {packages}; \
            {then}rm -rf /var/lib/apt/lists/* /var/cache/apt/*

        """;

    /// <returns>Why it was not made, for each way; null where it was.</returns>
    public async Task<IReadOnlyList<string>?> MakeAsync(ImageRecipe recipe, CancellationToken token)
    {
        // Whoever made the offline base has no registry, and need not wait to hear it again.
        var refusals = new List<string>();
        if (Mirror.Named || recipe.OnOffline is null || !await IsHereAsync(Offline, token))
        {
            var pulled = Mirror.Prefix + recipe.Pulled;
            var refusal = await IsHereAsync(pulled, token) ? null : await new ImagePull(engine, say).PullAsync(pulled, token);
            var failure = refusal is null ? await BuildAsync(recipe, pulled, recipe.OnPulled, token) : null;
            if (refusal is null && failure is null)
            {
                return null;
            }

            if (refusal is not null && recipe.OnOffline is not null)
            {
                say(refusal.Notice(pulled, $"using {recipe.Offline.Reference}"));
            }

            refusals.Add(refusal is null ? $"build on {pulled}: {failure}" : $"pull of {pulled}: {refusal}\nTo get it, {refusal.Remedy(pulled)}.");
        }

        if (recipe.OnOffline is not null)
        {
            var (stand, word) = recipe.Offline;
            var (done, output) = await IsHereAsync(stand, token) ? (true, "") : await ImageScript.RunAsync(engine.Endpoint, home, () => say($"image {stand}: building from Debian's packages"), [word], token);
            var last = done ? await BuildAsync(recipe, stand, recipe.OnOffline, token) : output;
            if (last is null)
            {
                return null;
            }

            refusals.Add($"build on {stand}: {last}");
        }

        return refusals;
    }

    /// <summary>Adds a file for a recipe to copy.</summary>
    public static void Write(TarWriter context, string path, Stream content, UnixFileMode mode = Everybody) =>
        context.WriteEntry(new PaxTarEntry(TarEntryType.RegularFile, path)
        {
            DataStream = content,
            Mode = mode,
            ModificationTime = DateTimeOffset.UnixEpoch,
        });

    /// <summary>Removes those that older programs made.</summary>
    /// <param name="engine">Has them.</param>
    /// <param name="kind">The label of all of them, as <c>name=value</c>.</param>
    /// <param name="reference">The one of this program.</param>
    /// <param name="token">Ends the removal.</param>
    public static async Task RemoveOldAsync(DockerEngine engine, string kind, string reference, CancellationToken token)
    {
        IDictionary<string, IDictionary<string, bool>> ours = new Dictionary<string, IDictionary<string, bool>> { ["label"] = new Dictionary<string, bool> { [kind] = true } };
        var images = await engine.Client.Images.ListImagesAsync(new ImagesListParameters { Filters = ours }, token);
        foreach (var old in images.Where(image => image.RepoTags?.Contains(reference) != true).OrderByDescending(image => image.Created).Skip(OthersKept))
        {
            try
            {
                await engine.Client.Images.DeleteImageAsync(old.ID, new ImageDeleteParameters(), token);
            }
            // A run still uses it, or another program has just removed it.
            catch (DockerApiException)
            {
            }
        }
    }

    /// <returns>Why it was not made; null where it was.</returns>
    private async Task<string?> BuildAsync(ImageRecipe recipe, string @base, string lines, CancellationToken token)
    {
        say($"image {recipe.Reference}: building on {@base}");
        var (said, failure) = (new StringBuilder(), (string?)null);
        var order = new ImageBuildParameters
        {
            Tags = [recipe.Reference],
            Labels = new Dictionary<string, string> { ["kafkachaos.image"] = "1", [recipe.Kind.Split('=')[0]] = recipe.Kind.Split('=')[1] },
            BuildArgs = Arguments(),
            // What this machine reaches, the build does, too.
            NetworkMode = "host",
            Remove = true,
            ForceRemove = true,
        };
        try
        {
            await using var context = Context($"FROM {@base}\n{lines}", recipe.Files);
            await engine.Client.Images.BuildImageFromDockerfileAsync(order, context, [], new Dictionary<string, string>(), new Immediately<JSONMessage>(message =>
            {
                said.Append(message.Stream);
                failure = message.Error?.Message ?? failure;
            }), token);
        }
        catch (DockerApiException refused)
        {
            return EngineFailure.Said(refused);
        }

        return failure is null ? null : $"{failure}\n{string.Join('\n', said.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries).TakeLast(8))}";
    }

    private static Dictionary<string, string> Arguments()
    {
        var arguments = Proxies.SelectMany(name => new[] { name, name.ToUpperInvariant() }).ToDictionary(name => name, Environment.GetEnvironmentVariable);
        arguments["debian_mirror"] = Environment.GetEnvironmentVariable(DebianMirror);
        arguments[NpmRegistry] = Environment.GetEnvironmentVariable(NpmRegistry);
        return arguments.Where(one => one.Value is { Length: > 0 }).ToDictionary(one => one.Key, one => one.Value!);
    }

    // In a file, for a release of Kafka has 100 MiB.
    private static FileStream Context(string dockerfile, Action<TarWriter> files)
    {
        var context = Unnamed();
        using (var archive = new TarWriter(context, TarEntryFormat.Pax, leaveOpen: true))
        {
            files(archive);
            using var text = new MemoryStream(Encoding.UTF8.GetBytes(dockerfile));
            Write(archive, "Dockerfile", text);
        }

        context.Position = 0;
        return context;
    }

    /// <summary>A file without a name: nothing is left of it, however this program ends.</summary>
    public static FileStream Unnamed()
    {
        var path = Path.Combine(Path.GetTempPath(), $"kafkachaos-{Guid.NewGuid():N}");
        var file = new FileStream(path, FileMode.CreateNew, FileAccess.ReadWrite);
        File.Delete(path);
        return file;
    }

    private Task<bool> IsHereAsync(string reference, CancellationToken token) => ImageSource.IsHereAsync(engine, reference, token);
}
