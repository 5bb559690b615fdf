using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>What a text of a scenario is, as far as secrets go.</summary>
internal enum TextKind
{
    /// <summary>A name, a number or one of our words, which is stored as it is.</summary>
    Name,

    /// <summary>The value of a setting, whose name tells whether it is a secret.</summary>
    Setting,

    /// <summary>The value of an environment variable or a header.</summary>
    Variable,

    /// <summary>A command, a URL or a template, of which parts may be secrets.</summary>
    Command,

    /// <summary>A text that a run looks for, which may repeat a secret.</summary>
    Search,

    /// <summary>A sentence for readers, which may repeat a secret.</summary>
    Sentence,
}

/// <summary>A text of a scenario or a topology.</summary>
/// <param name="Section">The scenario's key below which it stands.</param>
/// <param name="Parent">The key of its map.</param>
/// <param name="Key">Its own key, or the name of its setting.</param>
/// <param name="Value">The text; the words of a command are joined.</param>
internal readonly record struct KeyedText(string Section, string Parent, string Key, string Value)
{
    public Position At { get; init; }

    public TextKind Kind => (Section, Parent, Key) switch
    {
        (_, "settings", _) or (RootReader.ClusterKey, "client", _) => TextKind.Setting,
        (_, "env" or "headers", _) => TextKind.Variable,
        (RootReader.ClusterKey, "faults", _) => TextKind.Command,
        (SecretKeys.Topology, _, "power-off" or "power-on" or "stop" or "replace" or "start" or "restart") => TextKind.Command,
        (ServiceReader.Key, "input", "url" or "key" or "value") => TextKind.Command,
        ("load" or ServiceReader.Key, _, "command" or "host-command" or "set-up" or "output-command") => TextKind.Command,
        (RootReader.StepsKey, _, "log" or "until") => TextKind.Search,
        ("question", _, _) or ("expect", _, "reason") => TextKind.Sentence,
        _ => TextKind.Name,
    };

    /// <summary>Whether its key says that all of it is a secret.</summary>
    public bool IsSecret => Kind switch
    {
        TextKind.Setting => SecretPatterns.IsSecretSetting(Key),
        TextKind.Variable => SecretPatterns.IsSecretVariable(Key),
        _ => false,
    };
}

/// <summary>Goes through the texts of a scenario or of a topology's own file.</summary>
internal static class SecretKeys
{
    public const string Topology = "topology";

    /// <returns>The same object if no text has changed.</returns>
    public static YamlNode Change(YamlNode root, Func<KeyedText, string> change) =>
        Change(root, new(root is YamlMap map && TopologyReader.IsTopology(map) ? Topology : "", "", "", ""), change);

    /// <summary>Its keys, and all texts that can't hold a secret.</summary>
    public static HashSet<string> NamesIn(YamlNode root)
    {
        var names = new HashSet<string>();
        Change(root, text =>
        {
            names.UnionWith([text.Section, text.Parent, text.Key, text.Kind == TextKind.Name ? text.Value : ""]);
            if (text is { Section: ServiceReader.Key, Key: "url" } && Uri.TryCreate(text.Value, UriKind.Absolute, out var url))
            {
                names.Add(url.GetLeftPart(UriPartial.Authority));
            }

            return text.Value;
        });
        return names;
    }

    private static YamlNode Change(YamlNode node, KeyedText place, Func<KeyedText, string> change)
    {
        switch (node)
        {
            case YamlScalar { IsNothing: false } scalar:
                var changed = change(place with { Value = scalar.Value, At = scalar.At });
                return changed == scalar.Value ? node : scalar with { Value = changed, Plain = false };
            case YamlList list when place.Kind == TextKind.Command && list.Items.All(item => item is YamlScalar):
                return ChangeWords(list, place, change);
            case YamlList list:
                var items = list.Items.Select(item => Change(item, place, change)).ToList();
                return AreSame(items, list.Items) ? node : list with { Items = items };
            case YamlMap map:
                var values = map.Entries.Select(entry => Change(entry.Value, Below(place, map, entry.Key.Value), change)).ToList();
                return AreSame(values, map.Entries.Select(entry => entry.Value))
                    ? node
                    : map with { Entries = [.. map.Entries.Zip(values, (entry, value) => entry with { Value = value })] };
            default:
                return node;
        }
    }

    // An entry of original-settings has its name beside its value.
    private static KeyedText Below(KeyedText place, YamlMap map, string key) =>
        (place.Section, key) is (Topology, "value") && YamlEdit.ValueOf(map, "name") is YamlScalar setting
            ? new(Topology, "settings", setting.Value, "")
            : new(place.Section.Length > 0 ? place.Section : key, place.Key, key, "");

    // A word is known as a password by the one before it.
    private static YamlList ChangeWords(YamlList list, KeyedText place, Func<KeyedText, string> change)
    {
        var words = list.Items.Cast<YamlScalar>().ToList();
        var joined = string.Join(SecretPatterns.WordSeparator, words.Select(word => word.Value));
        var changed = change(place with { Value = joined, At = list.At });
        return changed == joined
            ? list
            : YamlEdit.List(changed.Split(SecretPatterns.WordSeparator).Select(word => new YamlScalar(list.At, word, Plain: false)));
    }

    private static bool AreSame(IEnumerable<YamlNode> now, IEnumerable<YamlNode> before) =>
        now.SequenceEqual(before, ReferenceEqualityComparer.Instance);
}
