using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace KafkaChaos.Extensions.Services;

/// <summary>What is at a path of the user's machine.</summary>
internal enum HostPath
{
    Missing,
    File,
    Folder,

    /// <summary>A folder without anything that the user can read.</summary>
    EmptyFolder,

    /// <summary>A socket, or a folder that may have one.</summary>
    Socket,
}

/// <summary>Keeps containers from writing to the user's files, so that all runs begin alike, and none changes any.</summary>
internal static class HostMounts
{
    /// <summary>The paths of the user's machine that a service mounts, also as configs and secrets.</summary>
    public static IEnumerable<string> PathsOf(ComposeEntry entry, JsonObject project)
    {
        var files = IsolatedProject.FileKinds.SelectMany(entry.Items, (kind, use) => project[kind]?[$"{use["source"]}"]?["file"]);
        return BindsOf(entry).Select(bind => bind["source"]).Concat(files).OfType<JsonNode>().Select(ComposeEntry.Unescape);
    }

    public static HostPath LookAt(string source)
    {
        var path = Path.GetFullPath(source);
        var target = Path.Exists(path) && path != "/" ? File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName : null;
        if (MayHoldSocket(path) || MayHoldSocket(target ?? path))
        {
            return HostPath.Socket;
        }

        if (!Directory.Exists(path))
        {
            return File.Exists(path) ? HostPath.File : HostPath.Missing;
        }

        // Git keeps no empty folder, so teams put a placeholder into one.
        var withHidden = new EnumerationOptions { AttributesToSkip = FileAttributes.None };
        var entries = Directory.EnumerateFileSystemEntries(path, "*", withHidden);
        return entries.All(entry => Path.GetFileName(entry) is ".gitkeep" or ".keep" or ".gitignore")
            ? HostPath.EmptyFolder
            : HostPath.Folder;
    }

    /// <summary>Turns the mounts of folders for data into volumes of the run, and makes all others read-only.</summary>
    /// <returns>What was changed, in sentences.</returns>
    public static List<string> Protect(IEnumerable<ComposeEntry> services, IReadOnlyDictionary<string, HostPath> paths)
    {
        var binds = services
            .SelectMany(BindsOf, (entry, mount) => (Entry: entry, Mount: mount, Path: ComposeEntry.Unescape(mount["source"]!)))
            .Where(bind => paths[bind.Path] != HostPath.Socket)
            .ToList();

        // Docker would create a missing folder, even for a read-only mount. Services that share a folder share its volume.
        var volumes = binds.Where(bind => paths[bind.Path] switch
            {
                HostPath.Missing => true,
                HostPath.EmptyFolder => IsWritable(bind.Mount),
                HostPath.Folder => IsWritable(bind.Mount) && IsForData(bind.Entry, $"{bind.Mount["target"]}"),
                _ => false,
            })
            .Select(bind => bind.Path).Distinct().ToList();
        var readOnly = new List<string>();
        foreach (var (_, mount, path) in binds)
        {
            if (volumes.IndexOf(path) is >= 0 and var number)
            {
                (mount["type"], mount["source"]) = ("volume", $"host-folder-{number + 1}");
                mount.Remove("bind");
            }
            else if (IsWritable(mount))
            {
                mount["read_only"] = true;
                readOnly.Add(path);
            }
        }

        const string Otherwise = "unless you add --allow host-folders";
        List<string?> changes =
        [
            volumes.Count > 0 ? $"Replaced by an empty volume of the run, {Otherwise}: {string.Join(", ", volumes)}." : null,
            readOnly.Count > 0 ? $"Mounted read-only, {Otherwise}: {string.Join(", ", readOnly.Distinct())}." : null,
        ];
        return [.. changes.OfType<string>()];
    }

    private static IEnumerable<JsonObject> BindsOf(ComposeEntry entry) =>
        entry.Items("volumes").Where(volume => (string?)volume["type"] == "bind" && volume["source"] is not null);

    private static bool IsWritable(JsonObject mount) => (bool?)mount["read_only"] != true;

    // The team's own service may have its sample files in /data, so that name counts only for a database's image.
    private static bool IsForData(ComposeEntry entry, string target) =>
        DataTarget.IsMatch(target) || (DataName.IsMatch(target) && StoreImage.IsMatch(entry.Image ?? ""));

    private static bool MayHoldSocket(string path) => path.EndsWith(".sock", StringComparison.Ordinal)
        || path.Split('/', StringSplitOptions.RemoveEmptyEntries) is [] or ["var"] or ["run", ..] or ["var", "run", ..]
        || Path.Exists(Path.Combine(path, "docker.sock"));

    private static Regex DataTarget => field ??= new(
        @"^/var/(lib/[\w-]+(/[\w.]+)?(/data|/pgdata|/docker)?|opt/mssql(/data)?|log/.*)/?$|"
        + @"^/bitnami(/[\w-]+(/data)?)?/?$|/logs?/?$");

    private static Regex DataName => field ??= new("/(data|pgdata|data/(db|configdb|postgres))/?$");

    private static Regex StoreImage => field ??= new(
        "postg|timescale|mysql|maria|mongo|redis|valkey|minio|search|neo4j|cockroach|cassandra|influx|keycloak");
}
