using System.Formats.Tar;
using Docker.DotNet;
using Docker.DotNet.Models;

namespace KafkaChaos.Clusters;

/// <summary>Copies files into containers and out of them: engine and containers need not know a folder of this program.</summary>
internal static class ContainerFiles
{
    /// <param name="containers">Of the engine.</param>
    /// <param name="id">The container's, which need not run.</param>
    /// <param name="files">By full path.</param>
    /// <param name="token">Ends the copy.</param>
    public static Task PutAsync(
        IContainerOperations containers, string id, IReadOnlyDictionary<string, byte[]> files, CancellationToken token) =>
        PutAsync(containers, id, files, OwnImage.Everybody, token);

    /// <summary>The same with other permissions.</summary>
    public static async Task PutAsync(
        IContainerOperations containers, string id, IReadOnlyDictionary<string, byte[]> files,
        UnixFileMode mode, CancellationToken token)
    {
        await using var packed = OwnImage.Unnamed();
        using (var archive = new TarWriter(packed, TarEntryFormat.Pax, leaveOpen: true))
        {
            foreach (var (path, content) in files)
            {
                using var data = new MemoryStream(content);
                OwnImage.Write(archive, path.TrimStart('/'), data, mode);
            }
        }

        packed.Position = 0;
        await containers.ExtractArchiveToContainerAsync(id, new CopyToContainerParameters { Path = "/" }, packed, token);
    }

    /// <summary>Makes a folder in which every user of the container may write.</summary>
    public static async Task PutOpenFolderAsync(IContainerOperations containers, string id, string path, CancellationToken token)
    {
        const UnixFileMode Writable = UnixFileMode.UserWrite | UnixFileMode.GroupWrite | UnixFileMode.OtherWrite;
        using var packed = new MemoryStream();
        using (var archive = new TarWriter(packed, TarEntryFormat.Pax, leaveOpen: true))
        {
            archive.WriteEntry(new PaxTarEntry(TarEntryType.Directory, path.TrimStart('/')) { Mode = OwnImage.Everybody | Writable });
        }

        packed.Position = 0;
        await containers.ExtractArchiveToContainerAsync(id, new CopyToContainerParameters { Path = "/" }, packed, token);
    }

    /// <summary>Fetches a folder with all in it. Its files become those of whoever runs this program: the owners in the archive are not asked.</summary>
    /// <param name="containers">Of the engine.</param>
    /// <param name="id">The container's.</param>
    /// <param name="path">The folder's full path there.</param>
    /// <param name="target">The folder that gets one of the same name.</param>
    /// <param name="token">Ends the copy.</param>
    /// <exception cref="DockerContainerNotFoundException">There is no such folder.</exception>
    public static async Task FetchAsync(IContainerOperations containers, string id, string path, string target, CancellationToken token)
    {
        var packed = await containers.GetArchiveFromContainerAsync(id, new ContainerPathStatParameters { Path = path }, statOnly: false, token);
        await using var stream = packed.Stream!;
        // A reader of archives asks for nothing at the end of an empty file, which this stream refuses.
        await using var archive = OwnImage.Unnamed();
        await stream.CopyToAsync(archive, token);
        archive.Position = 0;
        await TarFile.ExtractToDirectoryAsync(archive, Directory.CreateDirectory(target).FullName, overwriteFiles: true, token);
    }
}
