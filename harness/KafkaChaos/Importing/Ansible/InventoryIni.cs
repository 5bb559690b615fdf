using System.Text.RegularExpressions;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Reads inventories in Ansible's own form: hosts below groups in brackets, with variables behind them.</summary>
internal static class InventoryIni
{
    public static void Add(Inventory inventory, SourceFile file)
    {
        var (name, kind) = ("ungrouped", "");
        foreach (var line in file.Text.Split('\n').Select(line => line.Trim()).Where(line => line.Length > 0 && line[0] is not ('#' or ';')))
        {
            if (Header.Match(line) is { Success: true } header)
            {
                (name, kind) = (header.Groups[1].Value.Trim(), header.Groups[2].Value);
                inventory.Group(name);
                continue;
            }

            var group = inventory.Group(name);
            switch (kind)
            {
                case "vars":
                    Assign(group.Variables, line);
                    break;
                case "children":
                    group.Children.Add(line.Split(' ', '\t')[0]);
                    break;
                default:
                    AddHosts(inventory, group, line);
                    break;
            }
        }
    }

    private static void AddHosts(Inventory inventory, InventoryGroup group, string line)
    {
        var words = Words.Matches(line.Split(" #")[0]).Select(word => word.Value).ToList();
        foreach (var host in words.Take(1).SelectMany(inventory.Expand))
        {
            group.Hosts.Add(host);
            foreach (var word in words.Skip(1))
            {
                Assign(inventory.Host(host), word);
            }
        }
    }

    // Results repeat the names of variables, and what only stands in the place of one may have a password in it.
    private static void Assign(Dictionary<string, YamlNode> variables, string text)
    {
        if (Variable.Match(text) is { Success: true } name)
        {
            variables[name.Groups[1].Value] = Value(text[name.Length..]);
        }
    }

    // Maps and lists are written as Python has them, which YAML reads as well.
    private static YamlNode Value(string written)
    {
        var text = written.Trim();
        return text.Length > 0 && text[0] is '{' or '[' && !text.StartsWith("{{", StringComparison.Ordinal) && YamlDocument.ParseForeign(text, "", new Problems()) is [var node]
            ? node
            : new YamlScalar(default, text.Trim('"', '\''), Plain: true);
    }

    private static Regex Header => field ??= new(@"^\[([^\]:]+)(?::(vars|children))?\]", RegexOptions.CultureInvariant);

    private static Regex Variable => field ??= new(@"^([\w.-]+)\s*=", RegexOptions.CultureInvariant);

    private static Regex Words => field ??= new(@"(?:[^\s""']|""[^""]*""|'[^']*')+", RegexOptions.CultureInvariant);
}

/// <summary>Names of several hosts in one: <c>kafka[01:12:2]</c>, <c>db-[a:f]</c>.</summary>
internal static class HostRange
{
    // More than any cluster has.
    private const int Most = Numbers.MostNodes + 1;

    public static IEnumerable<string> Of(string written)
    {
        if (Range.Match(written) is not { Success: true } range)
        {
            return [written];
        }

        var (first, last) = (range.Groups[1].Value, range.Groups[2].Value);
        var step = Math.Max(1, Numbers.Count(range.Groups[3].Value) ?? 1);
        var all = Numbers.Count(first) is { } from && Numbers.Count(last) is { } to
            ? Steps(from, to, step).Select(number => $"{number}".PadLeft(first.Length, '0'))
            : Steps(first[0], last[0], step).Select(letter => $"{(char)letter}");
        return all.SelectMany(one => Of(written[..range.Index] + one + written[(range.Index + range.Length)..])).Take(Most);
    }

    private static IEnumerable<int> Steps(int from, int to, int step) =>
        Enumerable.Range(0, Math.Clamp(((to - from) / step) + 1, 0, Most)).Select(place => from + (place * step));

    private static Regex Range => field ??= new(
        @"\[([0-9]+|[A-Za-z]):([0-9]+|[A-Za-z])(?::([0-9]+))?\]", RegexOptions.CultureInvariant);
}
