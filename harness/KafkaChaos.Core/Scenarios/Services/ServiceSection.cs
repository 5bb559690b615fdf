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

        if (ValueOf(service, "input") is YamlMap input && ValueOf(input, ServiceFeedReader.ValueFileKey) is YamlScalar file)
        {
            anchored = Set(anchored, "input", _ => WithTemplate(input, file, reading));
        }

        return ReferenceEquals(anchored, service) ? root : Set(Map(root), ServiceReader.Key, _ => anchored);
    }

    /// <summary>Whether a section has a command that runs on the user's machine.</summary>
    public static bool UsesHost(YamlMap service) =>
        (ValueOf(service, ServiceReader.HostCommandKey) ?? ValueOf(service, ServiceReader.SetUpKey)) is not null
        || ValueOf(service, ServiceReader.OutputContainerKey) is YamlScalar { Value: TeamService.Localhost };

    private static YamlMap WithTemplate(YamlMap input, YamlScalar name, Reading reading)
    {
        const string Key = ServiceFeedReader.ValueFileKey;
        var path = Path.GetFullPath(Path.Combine(Path.GetDirectoryName(reading.File) ?? "", name.Value.Replace('\0', ' ')));
        var file = ValueOf(input, "value") is null ? SourceFile.Open(path, name.At, $"service.input.{Key}", reading.Problems) : null;
        return file is null ? input : Set(Without(input, Key), "value", _ => new YamlScalar(name.At, file.Text, Plain: false));
    }

    private static YamlMap WithFullPaths(YamlMap service, string key, YamlNode paths, Reading reading)
    {
        var isFolder = key == ServiceReader.FolderKey;
        return Set(service, key, _ => Change(paths, FullPath));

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

    private static YamlNode Change(YamlNode node, Func<string, string> change) => node switch
    {
        YamlList list => list with { Items = [.. list.Items.Select(item => Change(item, change))] },
        YamlScalar { IsNothing: false } text => text with { Value = change(text.Value) },
        _ => node,
    };
}
