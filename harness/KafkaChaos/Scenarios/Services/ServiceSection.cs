using KafkaChaos.Model;
using static KafkaChaos.Scenarios.YamlEdit;

namespace KafkaChaos.Scenarios;

/// <summary>Rewrites the <c>service:</c> of a scenario for its copies, which lie in other folders.</summary>
internal static class ServiceSection
{
    /// <summary>Gives the Compose files and the folder of host commands their full paths, and reports what is not there.</summary>
    public static YamlNode Anchor(YamlNode root, Reading reading)
    {
        if (ValueOf(root, ServiceReader.Key) is not YamlMap service)
        {
            return root;
        }

        var anchored = service;
        if (ValueOf(service, ServiceReader.ComposeKey) is { } files)
        {
            anchored = WithFullPaths(anchored, ServiceReader.ComposeKey, files, reading);
        }

        if ((ValueOf(service, ServiceReader.FolderKey) ?? (UsesHost(service) ? Name(".") : null)) is { } folder)
        {
            anchored = WithFullPaths(anchored, ServiceReader.FolderKey, folder, reading);
        }

        return ReferenceEquals(anchored, service) ? root : Set(Map(root), ServiceReader.Key, _ => anchored);
    }

    /// <summary>Whether a section has a command that runs on the user's machine.</summary>
    public static bool UsesHost(YamlMap service) =>
        (ValueOf(service, ServiceReader.HostCommandKey) ?? ValueOf(service, ServiceReader.SetUpKey)) is not null
        || ValueOf(service, ServiceReader.OutputContainerKey) is YamlScalar { Value: TeamService.Localhost };

    /// <summary>The text that a run folder gets.</summary>
    public static string WithoutSecrets(ReadResult read)
    {
        if (read.Scenario?.Service is null)
        {
            return read.Text;
        }

        var root = Map(YamlDocument.Parse(read.Text, "", new Problems()));
        return YamlText.Of(Set(root, ServiceReader.Key, service => Change(service!, "", Hide)));

        static string Hide(string key, string value)
        {
            var secrets = new ServiceSecrets();
            // A record's key is no secret.
            secrets.AddSetting(key, key == "key" ? "" : value);
            var hidden = secrets.Hide(value);
            return InputIds.AreIn(value) && !InputIds.AreIn(hidden) ? hidden + InputIds.Placeholder : hidden;
        }
    }

    private static YamlMap WithFullPaths(YamlMap service, string key, YamlNode paths, Reading reading)
    {
        var isFolder = key == ServiceReader.FolderKey;
        return Set(service, key, _ => Change(paths, "", (_, path) => FullPath(path)));

        string FullPath(string path)
        {
            // A stored run has full paths, and must open without the files.
            if (Path.IsPathRooted(path) || path.Contains('\0', StringComparison.Ordinal))
            {
                return path;
            }

            var full = Path.GetFullPath(Path.Combine(Path.GetDirectoryName(reading.File) ?? "", path));
            if (UserEnvironment.IsHere && !(isFolder ? Directory.Exists(full) : File.Exists(full)))
            {
                reading.Problems.Error(paths.At, $"{ServiceReader.Key}.{key}", $"there is no {(isFolder ? "folder" : "file")} {full}");
            }

            return full;
        }
    }

    private static YamlNode Change(YamlNode node, string key, Func<string, string, string> change) => node switch
    {
        YamlMap map => map with
        {
            Entries = [.. map.Entries.Select(entry => entry with { Value = Change(entry.Value, entry.Key.Value, change) })],
        },
        YamlList list => list with { Items = [.. list.Items.Select(item => Change(item, key, change))] },
        YamlScalar { IsNothing: false } text => text with { Value = change(key, text.Value) },
        _ => node,
    };
}
