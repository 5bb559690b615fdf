using System.Formats.Tar;
using System.IO.Compression;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Makes the image of a release from the archive that Apache publishes: on the Java that fits it, with its Java archives where the official image has them.</summary>
/// <param name="engine">Has it, or makes it.</param>
/// <param name="home">The project's folder; null where it is not at hand.</param>
/// <param name="say">Told what takes time, a line each.</param>
internal sealed class ArchiveImage(DockerEngine engine, string? home, Action<string> say)
{
    /// <summary>Where the Java archives are in such an image.</summary>
    public const string Folder = "/opt/release";

    private const string Kind = "kafkachaos.kind=release";

    // One at a time in this process: of two runs that need it, the second finds it.
    private static readonly SemaphoreSlim Turn = new(1);

    /// <summary>Where its Java is pulled from.</summary>
    public required ImageMirror Mirror { get; init; }

    /// <summary>Whether the engine has an image of that name.</summary>
    public required Func<string, CancellationToken, Task<bool>> Has { get; init; }

    /// <param name="release">Of Kafka or ZooKeeper.</param>
    /// <param name="source">Has its archive.</param>
    /// <param name="token">Ends the download, the pull and the build.</param>
    /// <returns>Why there is no archive, or why no image could be made of it; both null where there is one now.</returns>
    public async Task<(string? Missing, string? Refusal)> MakeAsync(Release release, ArchiveSource source, CancellationToken token)
    {
        var image = NodeImage.OfArchive(release.Kind, release.QualifiedVersion);
        await Turn.WaitAsync(token);
        try
        {
            if (await Has(image.Reference, token))
            {
                return default;
            }

            var (archive, missing) = await source.OpenAsync(new ReleaseArchive(release), token);
            if (archive is null)
            {
                return (missing, null);
            }

            await using (archive)
            {
                var java = JavaVersion.Of(release.Kind, release.QualifiedVersion);
                const string copy = $"COPY jars {Folder}\n";
                var recipe = new ImageRecipe(image.Reference, $"eclipse-temurin:{java}-jre", copy, java == OwnImage.OfflineJava ? copy : null, Kind, context => WriteJars(archive, context));
                return (null, await new OwnImage(engine, home, say) { Mirror = Mirror }.MakeAsync(recipe, token) is { } refusals ? string.Join('\n', refusals) : null);
            }
        }
        finally
        {
            Turn.Release();
        }
    }

    // Below the archive's one folder they are in libs (Kafka) or lib (ZooKeeper, which had its own beside that before 3.5).
    private static void WriteJars(Stream archive, TarWriter context)
    {
        archive.Position = 0;
        using var files = new TarReader(new GZipStream(archive, CompressionMode.Decompress, leaveOpen: true));
        while (files.GetNextEntry() is { } file)
        {
            if (file is { DataStream: { } content } && file.Name.EndsWith(".jar", StringComparison.Ordinal) && file.Name.Split('/') is [_, _] or [_, "lib" or "libs", _])
            {
                OwnImage.Write(context, $"jars/{Path.GetFileName(file.Name)}", content);
            }
        }
    }
}
