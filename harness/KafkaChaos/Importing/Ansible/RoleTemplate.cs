using System.Text.RegularExpressions;

namespace KafkaChaos.Importing;

/// <summary>A team's own template of server.properties or zoo.cfg. It decides which variables reach a node.</summary>
internal sealed class RoleTemplate
{
    // An inventory may be as deep as inventories/prod/eu/hosts below its playbook.
    private const int MaxFoldersUp = 4;

    private readonly string _text;
    private readonly Dictionary<string, string> _certain = new(StringComparer.Ordinal);

    // Whether it writes lines whose names it doesn't show, as a loop over a map does.
    private readonly bool _isOpenEnded;

    private RoleTemplate(string path, string text)
    {
        (Path, _text) = (path, Comment.Replace(text, ""));
        var depth = 0;
        foreach (var line in _text.Split('\n', StringSplitOptions.TrimEntries))
        {
            _isOpenEnded |= AnyLines.IsMatch(line);
            if (depth == 0 && Assignment.Match(line) is { Success: true } found)
            {
                _certain[found.Groups["name"].Value] = found.Groups["value"].Value;
            }

            depth += BlockStart.Count(line) - BlockEnd.Count(line);
        }
    }

    public string Path { get; }

    /// <summary>Whether it makes some servers observers by a rule that no variable or group of that name explains.</summary>
    public bool ChoosesObservers => Observer.IsMatch(_text) && !ObserverName.IsMatch(_text);

    /// <summary>The templates of the playbook that an inventory belongs to; null for each unless there is just one.</summary>
    public static (RoleTemplate? Kafka, RoleTemplate? ZooKeeper) Near(string inventory)
    {
        var all = PathsNear(inventory).Select(path => new RoleTemplate(path, ImportContext.TextOf(path) ?? "")).ToList();
        return (Only(OfKafka), Only(OfZooKeeper));

        RoleTemplate? Only(Regex sign) => all.FindAll(template => sign.IsMatch(template._text)) is [var only] ? only : null;
    }

    /// <summary>The settings of one host: what this writes, and of its variables' settings those that it may write.</summary>
    public Dictionary<string, string> Apply(Dictionary<string, string> ofVariables, Func<string, string> fill)
    {
        var settings = ofVariables.Where(setting => MayWrite(setting.Key)).ToDictionary();
        foreach (var (name, written) in _certain)
        {
            if (Expressions.Literal(fill(written)) is { } value)
            {
                settings[name] = value;
            }
        }

        return settings;
    }

    /// <summary>The rack that it would give to a host by that host's variables; null if they don't tell.</summary>
    public string? RackOf(Func<string, string> fill) =>
        _certain.GetValueOrDefault("broker.rack") is { } rack && Expressions.Is(rack) ? Expressions.Literal(fill(rack)) : null;

    // A loop writes the server lines, so their names are never in the text.
    public bool MayWrite(string setting) =>
        _isOpenEnded || setting.StartsWith("server.", StringComparison.Ordinal) || _text.Contains(setting, StringComparison.Ordinal);

    private static IEnumerable<string> PathsNear(string inventory)
    {
        var folder = new FileInfo(inventory).Directory;
        for (var up = 0; folder is not null && up <= MaxFoldersUp; up++, folder = folder.Parent)
        {
            var roles = System.IO.Path.Combine(folder.FullName, "roles");
            if (Directory.Exists(roles))
            {
                return FolderWalk.Files(roles).Select(file => file.Path).Where(path => path.EndsWith(".j2", StringComparison.Ordinal));
            }

            if (System.IO.Path.Exists(System.IO.Path.Combine(folder.FullName, ".git")))
            {
                break;
            }
        }

        return [];
    }

    private static Regex Comment => field ??= new(@"\{#[\s\S]*?#\}|^[ \t]*#(?!.*\{%).*", RegexOptions.Multiline);

    private static Regex Assignment => field ??= new(@"^(?<name>[\w.-]+)\s*=\s*(?<value>.*)$");

    private static Regex AnyLines => field ??= new(@"^(\{%.*?%\})*\s*\{\{|\{%[-+]?\s*(include|extends|import|from)\b");

    private static Regex BlockStart => field ??= new(@"\{%[-+]?\s*(if|for|macro|block)\b");

    private static Regex BlockEnd => field ??= new(@"\{%[-+]?\s*end(if|for|macro|block)\b");

    private static Regex OfKafka => field ??= new(@"^\s*(broker\.id|node\.id|log\.dirs?)\s*=", RegexOptions.Multiline);

    private static Regex OfZooKeeper => field ??= new(@"^\s*dataDir\s*=", RegexOptions.Multiline);

    private static Regex Observer => field ??= new("[:=]observer", RegexOptions.IgnoreCase);

    private static Regex ObserverName => field ??= new(@"\{[{%][^}]*(?<![:=])observer", RegexOptions.IgnoreCase);
}
