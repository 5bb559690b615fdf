using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Importing;

/// <summary>A team's own template of server.properties or zoo.cfg. It decides which variables reach a node.</summary>
/// <remarks>
/// The roles beside or above an inventory must have exactly one template. Its lines give the settings, and a deciding
/// variable counts only if it uses that variable. Conditions on one variable of the inventory, and loops over its maps,
/// are followed. Any other condition, loop or include that may change a deciding setting leaves that setting
/// unconfirmed. The variable behind broker.rack also gives the zones of the voters.
/// </remarks>
internal sealed class RoleTemplate
{
    // An inventory may be as deep as inventories/prod/eu/hosts below its playbook.
    private const int MaxFoldersUp = 4;
    private const string Rack = "broker.rack";

    private readonly string _text;

    private RoleTemplate(string path, string text) => (Path, _text) = (path, Comment.Replace(text, ""));

    public string Path { get; }

    /// <summary>Whether it makes some servers observers by a rule that no variable or group of that name explains.</summary>
    public bool ChoosesObservers => Observer.IsMatch(_text) && !ObserverName.IsMatch(_text);

    /// <summary>The templates of the playbook that an inventory belongs to; null for each unless there is just one.</summary>
    public static (RoleTemplate? Kafka, RoleTemplate? ZooKeeper) Near(string inventory)
    {
        var all = (RolesNear(inventory) is { } roles ? FolderWalk.Files(roles) : [])
            .Where(file => file.Path.EndsWith(".j2", StringComparison.Ordinal))
            .Select(file => new RoleTemplate(file.Path, ImportContext.TextOf(file.Path) ?? "")).ToList();
        return (Only(OfKafka), Only(OfZooKeeper));

        RoleTemplate? Only(Regex sign) => all.FindAll(template => sign.IsMatch(template._text)) is [var only] ? only : null;
    }

    /// <summary>The settings of one host: what this writes, and of its variables' settings those that it may write.</summary>
    public Dictionary<string, string> Apply(Dictionary<string, string> ofVariables, HostVariables host)
    {
        var lines = TemplateLines.Of(_text, host);

        // A loop writes the server lines, under names that the text may not show.
        var settings = ofVariables
            .Where(setting => setting.Key.StartsWith("server.", StringComparison.Ordinal) || MayWrite(lines, setting.Key, host))
            .ToDictionary();

        // The name of a variable is no reason to trust it where the template has another value for that setting.
        foreach (var line in lines.Where(line => SettingRules.Decides(line.Name)))
        {
            settings.Remove(line.Name);
        }

        foreach (var line in lines.Where(line => line is { IsCertain: true, HasPlainName: true } && !Expressions.Is(line.Value)))
        {
            settings[line.Name] = line.Value;
        }

        foreach (var name in OpenSettings(lines))
        {
            settings[name] = Expressions.Unknown;
        }

        return settings;
    }

    /// <summary>Names the deciding settings whose last line the variables of a host don't tell.</summary>
    public IEnumerable<Remark> Doubts(HostVariables host) =>
        from names in OpenSettings(TemplateLines.Of(_text, host)).GroupBy(name => name == Rack)
        let text = $"The inventory doesn't tell what {System.IO.Path.GetFileName(Path)} writes last for {Remark.List(names)}. "
            + "Give each a plain value or variable there, outside of any condition, and after every loop and include."
        select Remark.Unconfirmed(Part.Kafka, text) with
        {
            Names = [.. names],
            About = names.Key ? Deciding.Racks : Deciding.None,
            Option = "these settings in your files",
        };

    /// <summary>The rack that it would give to a host by that host's variables; null if they don't tell.</summary>
    public string? RackOf(HostVariables host) =>
        TemplateLines.Of(_text, host).FindLast(line => line.Name == Rack) is { IsComputed: true } rack
            ? Expressions.Literal(rack.Value)
            : null;

    public bool MayWriteRack(HostVariables host) => MayWrite(TemplateLines.Of(_text, host), Rack, host);

    /// <summary>Whether it writes the entries of a map as lines.</summary>
    public bool WritesEntriesOf(string variable) => TemplateLines.MapsOf(_text).Contains(variable);

    // An unknown loop or include may write anything, which is no reason to trust a variable with a telling name.
    private bool MayWrite(List<TemplateLine> lines, string setting, HostVariables host)
    {
        var isTrusted = !(SettingRules.Decides(setting) || setting == Rack) || host.All.Any(variable =>
            variable.Value.At(setting) is not null && Regex.IsMatch(_text, $@"\b{Regex.Escape(variable.Key)}\b"));
        return lines.Exists(line => line.MayBe(setting) && (line.HasPlainName || isTrusted));
    }

    private static IEnumerable<string> OpenSettings(List<TemplateLine> lines) => lines.Select(line => line.Name).Distinct()
        .Where(name => (SettingRules.Decides(name) || name == Rack) && IsOpen(name, lines.FindAll(line => line.MayBe(name))));

    // The last line of a properties file wins.
    private static bool IsOpen(string setting, List<TemplateLine> lines)
    {
        var last = lines.FindLastIndex(line => line is { IsCertain: true, HasPlainName: true });
        if (last < 0)
        {
            // A role offers many optional lines. One whose variable nobody has set leaves the default.
            return lines.Exists(line => line.HasPlainName && (!line.IsComputed || !Expressions.Is(line.Value)));
        }

        // A host's variables may name its rack although the expression can't be computed.
        var value = lines[last].Value;
        return (Expressions.Is(value) && setting != Rack)
            || lines.Skip(last + 1).Any(later => !later.HasPlainName || later.Value != value);
    }

    /// <summary>The folder of the roles that an inventory belongs to; null if there is none.</summary>
    public static string? RolesNear(string inventory)
    {
        var folder = new FileInfo(inventory).Directory;
        for (var up = 0; folder is not null && up <= MaxFoldersUp; up++, folder = folder.Parent)
        {
            var roles = System.IO.Path.Combine(folder.FullName, "roles");
            if (Directory.Exists(roles))
            {
                return roles;
            }

            if (System.IO.Path.Exists(System.IO.Path.Combine(folder.FullName, ".git")))
            {
                break;
            }
        }

        return null;
    }

    private static Regex Comment => field ??= new(@"\{#[\s\S]*?#\}|^[ \t]*#(?!.*\{%).*", RegexOptions.Multiline);

    private static Regex OfKafka => field ??= new(@"^\s*(broker\.id|node\.id|log\.dirs?)\s*=", RegexOptions.Multiline);

    private static Regex OfZooKeeper => field ??= new(@"^\s*dataDir\s*=", RegexOptions.Multiline);

    private static Regex Observer => field ??= new("[:=]observer", RegexOptions.IgnoreCase);

    private static Regex ObserverName => field ??= new(@"\{[{%][^}]*(?<![:=])observer", RegexOptions.IgnoreCase);
}
