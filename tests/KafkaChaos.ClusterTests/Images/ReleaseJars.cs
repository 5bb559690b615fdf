using System.Collections.Concurrent;
using System.Formats.Tar;
using System.IO.Compression;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>The jars of a release: those in <c>KAFKACHAOS_DIST</c>, or else those of Apache's archive.</summary>
/// <remarks>An archive is unpacked into the checkout, so each is downloaded once.</remarks>
internal static class ReleaseJars
{
    private static readonly ConcurrentDictionary<Release, Lazy<Task<string>>> Folders = new();

    /// <returns>Their folder, which is not to be changed.</returns>
    public static Task<string> FindAsync(NodeKind kind, string version) =>
        Folders.GetOrAdd(new(kind, version), release => new(() => GetAsync(release))).Value;

    /// <summary>Makes a folder with copies, which may be changed.</summary>
    public static async Task CopyAsync(NodeKind kind, string version, string folder)
    {
        Directory.CreateDirectory(folder);
        foreach (var jar in Directory.GetFiles(await FindAsync(kind, version), "*.jar"))
        {
            await File.WriteAllBytesAsync(Path.Combine(folder, Path.GetFileName(jar)), await File.ReadAllBytesAsync(jar));
        }
    }

    private static async Task<string> GetAsync(Release release)
    {
        var given = Distributions.Of(ToolProcess.Home);
        var unpacked = new Distributions(Path.Combine(ToolProcess.Home, ".kafkachaos", "jars"));
        if ((given.Find(release.Kind, release.Version) ?? unpacked.Find(release.Kind, release.Version)) is { } found)
        {
            return found;
        }

        var source = new ArchiveSource(given.Folder, TestContext.Out.WriteLine);
        var (archive, missing) = await source.OpenAsync(new(release), CancellationToken.None);
        Assert.That(archive, Is.Not.Null, $"This test needs the jars of {release}: {missing}");
        var jars = Path.Combine(unpacked.Folder!, Distributions.FolderOf(release.Kind, release.Version));
        await using var files = new GZipStream(archive!, CompressionMode.Decompress);
        await UnpackAsync(files, jars);
        return jars;
    }

    // The folder appears only when it is complete, because a later process takes it as it is.
    private static async Task UnpackAsync(Stream archive, string jars)
    {
        var whole = Directory.CreateDirectory($"{jars}-{Guid.NewGuid():N}");
        try
        {
            await TarFile.ExtractToDirectoryAsync(archive, whole.FullName, overwriteFiles: false);
            Directory.Move(Path.Combine(whole.GetDirectories().Single().FullName, Path.GetFileName(jars)), jars);
        }
        finally
        {
            whole.Delete(recursive: true);
        }
    }
}
