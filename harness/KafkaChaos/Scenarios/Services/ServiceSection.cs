using KafkaChaos.Model;
using static KafkaChaos.Scenarios.YamlEdit;

namespace KafkaChaos.Scenarios;

/// <summary>Rewrites the <c>service:</c> of a scenario for its copies, which lie in other folders.</summary>
internal static class ServiceSection
{
    /// <summary>Gives the Compose files their full paths, and reports those that are not there.</summary>
    public static YamlNode Anchor(YamlNode root, Reading reading)
    {
        if (ValueOf(ValueOf(root, ServiceReader.Key), ServiceReader.ComposeKey) is not { } files)
        {
            return root;
        }

        return Set(Map(root), ServiceReader.Key, service =>
            Set(Map(service), ServiceReader.ComposeKey, _ => Change(files, "", FullPath)));

        string FullPath(string key, string path)
        {
            // A stored run has full paths, and must open without the files.
            if (Path.IsPathRooted(path) || path.Contains('\0', StringComparison.Ordinal))
            {
                return path;
            }

            var full = Path.GetFullPath(Path.Combine(Path.GetDirectoryName(reading.File) ?? "", path));
            if (!File.Exists(full))
            {
                reading.Problems.Error(
                    files.At, $"{ServiceReader.Key}.{ServiceReader.ComposeKey}", $"there is no file {full}");
            }

            return full;
        }
    }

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
