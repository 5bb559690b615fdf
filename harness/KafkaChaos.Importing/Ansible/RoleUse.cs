using System.Globalization;
using System.Text.RegularExpressions;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Tasks that run with the same variables: those of a role in a play, or a play's own.</summary>
/// <param name="Inventory">Has the hosts and the playbook.</param>
/// <param name="Play">Null for a role that no play is known to have.</param>
/// <param name="Role">Its folder; null for the play's own tasks.</param>
/// <param name="Entry">What names the role in the play, or in another role's dependencies.</param>
internal sealed record RoleUse(Inventory Inventory, YamlNode? Play, string? Role, YamlNode? Entry)
{
    private static readonly string[] TaskLists = ["pre_tasks", "tasks", "post_tasks"];

    private static readonly string[] Keywords = ["role", "name", "vars", "when", "tags", "become", "become_user", "environment"];

    private Playbook Playbook => Inventory.Playbook;

    /// <summary>Of a role, those of each file that no other one names.</summary>
    public IReadOnlyList<YamlNode> Tasks => field ??= Role is null ? [.. TasksOf(Play)] : FirstTasksOf(Role);

    private List<(string Role, YamlNode Entry)> Others => field ??= RolesOf(Playbook, Play);

    public static List<RoleUse> All(Inventory inventory)
    {
        var playbook = inventory.Playbook;
        var used = playbook.Plays
            .SelectMany(play => RolesOf(playbook, play).Select(role => new RoleUse(inventory, play, role.Role, role.Entry)))
            .ToList();

        // A role may include another one for any hosts.
        var inner = playbook.TaskFiles.Where(file => Playbook.RoleOf(file.Key) is not null)
            .SelectMany(file => Included(playbook, [file.Value]));
        var ofPlays = playbook.Plays
            .SelectMany(play => Included(playbook, TasksOf(play)).Select(role => new RoleUse(inventory, play, role, null)))
            .ToList();
        var rest = playbook.Roles.Except(used.Concat(ofPlays).Select(use => use.Role!)).Union(inner);
        return
        [
            .. used,
            .. ofPlays,
            .. rest.Select(role => new RoleUse(inventory, null, role, null)),
            .. playbook.Plays.Select(play => new RoleUse(inventory, play, null, null)),
        ];
    }

    /// <summary>Whether the play is for a host; null if its pattern doesn't tell.</summary>
    public bool? IsFor(string host)
    {
        var patterns = Play.At("hosts").Items().Select(item => item.Text() ?? "").ToList();
        if (Play is null || patterns.Exists(JinjaYaml.IsTemplate))
        {
            return null;
        }

        // The colon of a slice parts no terms.
        var terms = patterns.SelectMany(pattern => Regex.Split(pattern.Trim(), @"\s*[,:]\s*(?![^\[]*\])")).ToList();
        var isListed = terms.Where(term => term is not ['!' or '&', ..]).Select(Has).Aggregate((bool?)false, (any, has) => any | has);
        return terms.Where(term => term is ['!' or '&', ..])
            .Aggregate(isListed, (all, term) => all & (term[0] == '!' ? !Has(term[1..]) : Has(term[1..])));

        bool? Has(string term) =>
            term == host || (term is "all" or "*" && host != "localhost") || Inventory.GroupsOf(host).Contains(term) ? true
            : term.Split('[') is [var group, _] && Inventory.Groups.ContainsKey(group)
                ? Has(group) & IsInSlice(host, group, term[group.Length..])
            : term.AsSpan().ContainsAny("*?[~") || (Playbook.AddsGroups && !Inventory.Groups.ContainsKey(term)) ? null
            : false;
    }

    /// <summary>The variables of a host in Ansible's order. Those of roles that may not be in the play are unknown.</summary>
    public HostScope ScopeOf(string host)
    {
        var folders = Playbook.FoldersOf(Play);
        string[] own = Role is null ? [] : [Role];
        var visible = Others.Select(other => other.Role).Distinct().Concat(own).ToList();
        var strangers = Playbook.Roles.Except(visible).ToList();
        var (defaults, variables) = (Main(visible, "defaults"), Main(visible, "vars"));
        List<Dictionary<string, YamlNode>> layers =
        [
            Unknowns(Main(strangers, "defaults")),
            .. defaults.Select(VariableFolder.LayerOf),
            .. Inventory.LayersOf(host, folders),
            VariableFolder.LayerOf(Play.At("vars")),
        ];
        var files = Play.At("vars_files").Items().Select(name => Open(name, new(Inventory, host, layers, folders))).ToList();
        var parameters = Entry.Entries().Where(entry => !Keywords.Contains(entry.Key.Value));
        layers =
        [
            .. layers,
            .. files.Select(VariableFolder.LayerOf),
            Unknowns([.. Main(strangers, "vars"), .. Others.Select(other => other.Entry.At("vars"))]),
            .. variables.Select(VariableFolder.LayerOf),
            VariableFolder.LayerOf(Entry.At("vars")),

            // Releases of Ansible differ in which of these two wins.
            Playbook.Unknowns(NamesIn([Entry.At("vars")]).Intersect(NamesIn(variables))),
            Playbook.SetByTasks,
            parameters.ToDictionary(entry => entry.Key.Value, entry => entry.Value),
        ];
        return new(Inventory, host, layers, folders) { HasHiddenVariables = files.Concat(defaults).Concat(variables).Contains(null) };
    }

    // Such as [0], [-1], [1:] or [0:2], which has three hosts.
    private bool? IsInSlice(string host, string group, string subscript)
    {
        var hosts = Inventory.HostsOf(group).ToList();
        var match = Regex.Match(subscript, @"^\[(?:(?<first>(?<last>-?[0-9]{1,6}))|(?<first>[0-9]{1,6}):(?<last>[0-9]{1,6})?)\]\z");
        var index = hosts.IndexOf(host);
        return match.Success && !Playbook.AddsGroups ? index >= Bound("first") && index <= Bound("last") : null;

        int Bound(string name) =>
            (match.Groups[name].Success ? int.Parse(match.Groups[name].Value, CultureInfo.InvariantCulture) : -1) switch
            {
                < 0 and var fromEnd => hosts.Count + fromEnd,
                var fromStart => fromStart,
            };
    }

    private static Dictionary<string, YamlNode> Unknowns(IEnumerable<YamlNode?> maps) => Playbook.Unknowns(NamesIn(maps));

    private static IEnumerable<string> NamesIn(IEnumerable<YamlNode?> maps) =>
        maps.SelectMany(map => map.Entries()).Select(entry => entry.Key.Value);

    private static IEnumerable<YamlNode> TasksOf(YamlNode? play) => TaskLists.SelectMany(list => play.At(list).Items());

    private static IEnumerable<string> Included(Playbook playbook, IEnumerable<YamlNode> tasks) => tasks
        .SelectMany(task => task.WithAllBelow())
        .SelectMany(task => Called(playbook, (task.Module("include_role") ?? task.Module("import_role")).Argument("name")))
        .Distinct();

    private static IEnumerable<string> Called(Playbook playbook, string? name) =>
        playbook.Roles.Where(role => Path.GetFileName(role) == Path.GetFileName(name));

    // Each role comes after those that it depends on.
    private static List<(string Role, YamlNode Entry)> RolesOf(Playbook playbook, YamlNode? play)
    {
        var (found, seen) = (new List<(string, YamlNode)>(), new HashSet<Position>());
        Add(play.At("roles"));
        return found;

        void Add(YamlNode? entries)
        {
            foreach (var entry in entries.Items().Where(entry => seen.Add(entry.At)))
            {
                foreach (var role in Called(playbook, entry.Text() ?? entry.TextAt("role") ?? entry.TextAt("name")))
                {
                    Add(playbook.Main(role, "meta").FirstOrDefault().At("dependencies"));
                    found.Add((role, entry));
                }
            }
        }
    }

    private List<YamlNode> FirstTasksOf(string role)
    {
        var files = Playbook.TaskFiles.Where(file => Playbook.RoleOf(file.Key) == role).ToList();
        var named = files.SelectMany(file => file.Value.WithAllBelow()).Select(task => Path.GetFileName(task.IncludedTasks())).ToHashSet();
        return [.. files.Where(file => !named.Contains(Path.GetFileName(file.Key))).SelectMany(file => file.Value.Items())];
    }

    private List<YamlNode?> Main(IEnumerable<string> roles, string kind) => [.. roles.SelectMany(role => Playbook.Main(role, kind))];

    private YamlNode? Open(YamlNode name, HostScope scope) => scope.ValueOf(name).KnownText is { } known
        ? new[] { Path.Combine("vars", known), known }.Select(path => Path.GetFullPath(path, Playbook.FolderOf(name)))
            .Where(File.Exists).Select(Playbook.Variables).FirstOrDefault()
        : null;
}
