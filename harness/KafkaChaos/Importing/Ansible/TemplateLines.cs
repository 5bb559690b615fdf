using System.Text.RegularExpressions;

namespace KafkaChaos.Importing;

/// <summary>A line of a properties file that a template may write.</summary>
/// <param name="Name">May have expressions.</param>
/// <param name="Value">With the values of the variables, as far as they are known.</param>
/// <param name="IsCertain">Whether no unknown condition or loop surrounds it.</param>
internal sealed record TemplateLine(string Name, string Value, bool IsCertain)
{
    public bool HasPlainName => !Expressions.Is(Name);

    /// <summary>Whether the template has an expression for its value.</summary>
    public bool IsComputed { get; init; }

    public bool MayBe(string setting) => HasPlainName
        ? Name == setting
        : setting.StartsWith(Name.Split("{{")[0], StringComparison.Ordinal)
            && setting.EndsWith(Name.Split("}}")[^1], StringComparison.Ordinal);
}

/// <summary>Follows the conditions and loops of a template for one host, as far as its variables tell.</summary>
internal sealed class TemplateLines
{
    private const string AnyName = "{{ any }}";

    private readonly HostVariables _host;
    private readonly HashSet<string> _locals;
    private readonly List<TemplateLine> _lines = [];

    // For each open block: whether its branch is taken, and whether an earlier one was. Null stands for unknown.
    private readonly Stack<(bool? Now, bool? Before)> _blocks = new();

    private TemplateLines(string text, HostVariables host) =>
        (_host, _locals) = (host, [.. Local.Matches(text).SelectMany(found => WordsOf(found.Groups["names"].Value))]);

    /// <summary>In the order of the file.</summary>
    public static List<TemplateLine> Of(string text, HostVariables host)
    {
        var reader = new TemplateLines(text, host);
        var unrolled = MapLoop.Replace(text, reader.Unroll);
        var joined = Tag.Replace(unrolled, tag => tag.Value.ReplaceLineEndings(" "));
        foreach (var line in joined.Split('\n'))
        {
            reader.Read(line);
        }

        return reader._lines;
    }

    /// <summary>The variables whose entries a template writes as lines.</summary>
    public static IEnumerable<string> MapsOf(string text) => MapLoop.Matches(text).Select(loop => loop.Groups["map"].Value);

    private static IEnumerable<string> WordsOf(string text) => Word.Matches(text).Select(word => word.Value);

    private string Unroll(Match loop)
    {
        var name = loop.Groups["map"].Value;
        return !_locals.Contains(name) && _host.All.GetValueOrDefault(name) is Scenarios.YamlMap map
            ? string.Concat(map.Entries().Select(entry => $"{entry.Key.Value}={entry.Value.Text() ?? Expressions.Unknown}\n"))
            : loop.Value;
    }

    // Texts and tags take turns, so a text has an even index.
    private void Read(string line)
    {
        var parts = Tag.Split(line).Select(part => part.Trim()).ToList();
        var texts = Enumerable.Range(0, parts.Count).Where(index => index % 2 == 0 && parts[index].Length > 0).ToList();
        var isInValue = false;
        for (var index = 0; index < parts.Count; index++)
        {
            if (index % 2 == 1)
            {
                Follow(parts[index]);
            }
            else if (parts[index].Length > 0 && (!isInValue || IsOfDecidingSetting(index)))
            {
                // The text of another branch doesn't continue this one.
                var next = texts.Find(later => later > index);
                isInValue = next > 0 && !(next == index + 2 && OtherBranch.IsMatch(parts[index + 1]) && IsWholeLine(next));
                Add(parts[index], isWhole: !isInValue);
            }
        }

        bool IsOfDecidingSetting(int index) => SettingRules.Decides(Assignment.Match(parts[index]).Groups["name"].Value);

        bool IsWholeLine(int index) => Assignment.Match(parts[index]).Groups["sign"].Success;
    }

    private void Add(string text, bool isWhole)
    {
        if (_blocks.Any(block => block.Now == false) || Assignment.Match(text) is not { Success: true } found)
        {
            return;
        }

        var written = found.Groups["value"].Value;
        var hasLocals = Expressions.Is(written) && WordsOf(written).Any(_locals.Contains);
        var value = isWhole && !hasLocals ? _host.Fill(written) : Expressions.Unknown;
        var isCertain = _blocks.All(block => block.Now == true);
        _lines.Add(new(found.Groups["name"].Value, value, isCertain) { IsComputed = Expressions.Is(written) });
    }

    private void Follow(string tag)
    {
        var statement = Statement.Match(tag);
        var (keyword, rest) = (statement.Groups["keyword"].Value, statement.Groups["rest"].Value);
        switch (keyword)
        {
            case "if":
                _blocks.Push((Holds(rest), false));
                break;
            case "elif" or "else" when _blocks.TryPop(out var block):
                var before = block.Before | block.Now;
                _blocks.Push((!before & (keyword == "else" ? true : Holds(rest)), before));
                break;
            case "for" or "macro" or "block" or "call" or "filter" or "raw":
            case "set" when !rest.Contains('=', StringComparison.Ordinal):
                _blocks.Push((null, false));
                break;
            case "endif" or "endfor" or "endmacro" or "endblock" or "endcall" or "endfilter" or "endraw" or "endset":
                _blocks.TryPop(out _);
                break;
            case "include" or "extends":
                Add(AnyName, isWhole: false);
                break;
        }
    }

    // A variable that the inventory lacks may be the playbook's. Without the filter bool, the text "false" is true.
    private bool? Holds(string condition)
    {
        var found = Condition.Match(condition);
        var name = found.Groups["name"].Value;
        if (!found.Success || _locals.Contains(name) || !_host.All.ContainsKey(name))
        {
            return null;
        }

        bool? holds = _host.Text(name)?.ToUpperInvariant() switch
        {
            _ when found.Groups["defined"].Success => true,
            "TRUE" or "YES" => true,
            "FALSE" or "NO" when found.Groups["bool"].Success => false,
            _ => null,
        };
        return holds ^ found.Groups["not"].Success;
    }

    // A minus at its end takes the following line break along.
    private static Regex Tag => field ??= new(@"(\{%[\s\S]*?%\}(?:(?<=-%\})\s*)?)");

    private static Regex Statement => field ??= new(@"^\{%[-+]?\s*(?<keyword>\w+)\s*(?<rest>.*?)\s*[-+]?%\}");

    private static Regex OtherBranch => field ??= new(@"^\{%[-+]?\s*(else|elif)\b");

    private static Regex Condition => field ??= new(
        @"^(?<not>not\s+)?(?<name>\w+)(?:(?<defined>\s+is\s+defined)|(?:\s*\|\s*default\(\w*\))?(?<bool>\s*\|\s*bool)?)$");

    private static Regex Assignment => field ??= new(
        @"^(?!\{\{\s*ansible_managed\b)(?<name>(?:[\w.-]|\{\{.*?\}\})+)\s*(?<sign>[=:])?\s*(?<value>.*)$");

    private static Regex Local => field ??= new(@"\{%[-+]?\s*(?:(?:set|with)\s(?<names>[\w\s,]+)|for\s(?<names>.+?)\sin\s)");

    private static Regex Word => field ??= new(@"\w+");

    private static Regex MapLoop => field ??= new(
        @"\{%[-+]?\s*for\s+(?<key>\w+)(?:\s*,\s*(?<value>\w+))?\s+in\s+\(?(?<map>\w+)"
        + @"(?:\s*\|\s*(?:default\(\{\}\)|dictsort|sort)|\)|\.(?:iter)?items\(\))*\s*[-+]?%\}\s*"
        + @"\{\{\s*\k<key>\s*\}\}\s*=\s*\{\{\s*(?:\k<value>|\k<map>\[\k<key>\])\s*\}\}\s*\n\s*\{%\s*endfor\s*[-+]?%\}");
}
