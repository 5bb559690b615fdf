using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Goes through the texts of a scenario or of a topology's own file.</summary>
internal static class SecretKeys
{
    // The keys of these maps are names, and their values are maps.
    private static readonly string[] OfNames =
        ["topics", "zones", "nodes", "hosts", "names", "producers", "consumers", "clients", "alerts"];

    /// <returns>The same object if no text has changed.</returns>
    public static YamlNode Change(YamlNode root, Func<KeyedText, string> change) =>
        Change(root, new(root is YamlMap map && TopologyReader.IsTopology(map) ? KeyedText.Topology : "", "", "", ""), change);

    /// <summary>Its keys, and all texts that can't hold a secret.</summary>
    public static HashSet<string> NamesIn(YamlNode root)
    {
        var names = new HashSet<string>();
        Change(root, text =>
        {
            names.UnionWith([text.Section, text.Parent, text.Key, text.Kind == TextKind.Name ? text.Value : ""]);
            return text.Value;
        });
        return names;
    }

    /// <summary>The texts that no error may quote, also where one stands in the place of a map.</summary>
    public static IEnumerable<string> PrivateTextsIn(YamlNode root)
    {
        var (texts, lastLine) = (new List<string>(), -1);
        Change(root, text =>
        {
            var isPrivate = text.IsPrivate || text.Key is "env" or "headers" or "settings" or "faults" or "input";
            texts.AddRange(isPrivate ? text.Value.Split(SecretPatterns.WordSeparator) : []);

            // In braces, what follows a comma in a value becomes a key without one. It is listed with that comma.
            texts.AddRange(text.Value.Length == 0 && text.At.Line == lastLine ? [$",{text.Key}"] : []);
            lastLine = isPrivate ? text.At.Line : lastLine;
            return text.Value;
        });
        foreach (var text in texts)
        {
            yield return text;
        }
    }

    private static YamlNode Change(YamlNode node, KeyedText place, Func<KeyedText, string> change)
    {
        switch (node)
        {
            case YamlScalar scalar when !scalar.IsNothing || scalar.Value.Length == 0:
                return With(scalar, change(place with { Value = scalar.Value, At = scalar.At }));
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

    private static YamlScalar With(YamlScalar scalar, string value) =>
        value == scalar.Value ? scalar : scalar with { Value = value, Written = scalar.Value, Plain = false };

    private static KeyedText Below(KeyedText place, YamlMap map, string key)
    {
        var parent = OfNames.Contains(place.Parent) ? KeyedText.AnyName : place.Key;

        // An entry of original-settings has its name beside its value. Its facts are our own words.
        var isOriginal = (place.Section, key) is (KeyedText.Topology, "value") && parent is not ("facts" or "zookeeper-facts");
        return isOriginal && YamlEdit.ValueOf(map, "name") is YamlScalar setting
            ? new(KeyedText.Topology, "settings", setting.Value, "")
            : new(place.Section.Length > 0 ? place.Section : key, parent, key, "");
    }

    // A word is known as a password by the one before it.
    private static YamlList ChangeWords(YamlList list, KeyedText place, Func<KeyedText, string> change)
    {
        var words = list.Items.Cast<YamlScalar>().ToList();
        var joined = string.Join(SecretPatterns.WordSeparator, words.Select(word => word.Value));
        var changed = change(place with { Value = joined, At = list.At });
        var now = changed.Split(SecretPatterns.WordSeparator);
        return changed == joined
            ? list
            : YamlEdit.List(now.Select((word, index) => With(words[Math.Min(index, words.Count - 1)], word)));
    }

    private static bool AreSame(IEnumerable<YamlNode> now, IEnumerable<YamlNode> before) =>
        now.SequenceEqual(before, ReferenceEqualityComparer.Instance);
}
