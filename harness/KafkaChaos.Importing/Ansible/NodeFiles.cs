using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Works out the files that a team's own roles write for each node.</summary>
/// <remarks>
/// A template counts for a host if a task may write it there, or else if the tasks of its role are not among the files.
/// Where several do, only what they agree on is known.
/// </remarks>
internal sealed class NodeFiles(Inventory inventory, IReadOnlyList<RoleUse> uses)
{
    private readonly List<TaskWalk> _templateTasks =
        [.. uses.Select(use => new TaskWalk(use, task => task.Module("template") is not null))];
    private readonly List<TaskWalk> _idTasks = [.. uses.Select(use => new TaskWalk(use, task => IdModule(task) is not null))];
    private readonly Dictionary<(string Host, NodeRole Role), WrittenSettings?> _written = [];
    private readonly HashSet<(string Host, NodeRole Role)> _leftOut = [];

    public IEnumerable<WrittenSettings> All => _written.Values.OfType<WrittenSettings>();

    private Playbook Playbook => inventory.Playbook;

    /// <summary>The templates that a run of a task may write.</summary>
    public static IEnumerable<RoleTemplate> TemplatesOf(TaskRun run, RoleUse use, IEnumerable<RoleTemplate> candidates)
    {
        var name = run.Argument("template", "src")?.Text.Split('/')[^1] ?? "";
        var parts = name.Split(Expressions.Unknown);
        var named = candidates.Where(template => parts.Length == 1
            ? template.Name == name
            : template.Name.StartsWith(parts[0], StringComparison.Ordinal) && template.Name.EndsWith(parts[^1], StringComparison.Ordinal));
        var isOwn = named.ToLookup(template => Playbook.RoleOf(template.Path) == use.Role);
        var hasOwn = use.Inventory.Playbook.Templates.Values.Any(other => other.Name == name && Playbook.RoleOf(other.Path) == use.Role);
        return isOwn[hasOwn || parts.Length > 1];
    }

    /// <summary>Writes the files of all nodes.</summary>
    public void Write(InventoryRoles groups)
    {
        groups.Brokers.ToList().ForEach(host => Of(host, NodeRole.Broker));
        groups.Controllers.ToList().ForEach(host => Of(host, NodeRole.Controller));
        groups.ZooKeepers.ToList().ForEach(host => Of(host, NodeRole.Voter));
    }

    /// <summary>The settings of a broker, a controller or a ZooKeeper; null if the team has no template for it.</summary>
    public WrittenSettings? Of(string host, NodeRole role)
    {
        if (!_written.TryGetValue((host, role), out var written))
        {
            var templates = role == NodeRole.Voter ? Playbook.ZooKeeperTemplates : Playbook.KafkaTemplates;
            var all = templates.Count == 0 ? [] : Write(host, templates);
            var fitting = all.FindAll(settings => role == NodeRole.Voter || Fits(settings, role));
            if (templates.Count > 0 && all.Count == 0 && role != NodeRole.Controller)
            {
                _leftOut.Add((host, role));
            }

            // Controllers may come from a role whose template is not known.
            _written[(host, role)] = written = WrittenSettings.Common(fitting)
                ?? (templates.Count == 0 || role == NodeRole.Controller ? null : all.FirstOrDefault() ?? new(templates[0], null));
        }

        return written;
    }

    /// <summary>A remark if the tasks that set up the other nodes of its kind leave a host out. It may run nothing.</summary>
    public IEnumerable<Remark> LeftOut(string host, NodeRole role)
    {
        var isOthersWritten = _written.Keys.Any(node => node.Role == role && !_leftOut.Contains(node));
        var (part, noun) = role == NodeRole.Voter ? (Part.ZooKeeper, "ZooKeeper") : (Part.Zones, "broker");
        return _leftOut.Contains((host, role)) && isOthersWritten
            ? [Remark.Unconfirmed(part, $"No play writes {Of(host, role)!.Template.Name} for {host}, so it may be no {noun}. "
                + "Correct the play's hosts or its condition, or take the host out of its group.")]
            : [];
    }

    /// <summary>The rack that a broker on a host would get from that host's place in the inventory; null if none.</summary>
    public string? RackOf(string host) => Playbook.KafkaTemplates
        .Select(template => new WrittenSettings(template, template.Write(inventory.VariablesOf(host).Scope)))
        .Where(written => written.Known(WrittenSettings.Rack) is not null && IsOfInventory(written.Places[WrittenSettings.Rack]))
        .Select(written => written.Known(WrittenSettings.Rack))
        .Distinct().ToList() is [var only] ? only : null;

    /// <summary>What a task writes into the file <c>myid</c> of a host; null if that is not known.</summary>
    public string? IdOf(string host)
    {
        var ids =
            from walk in _idTasks
            where walk.Use.IsFor(host) != false
            from run in walk.RunsOn(host)
            from text in IdModule(run.Task) == "copy"
                ? [run.Argument("copy", "content")?.Text ?? ""]
                : TemplatesOf(run, walk.Use, Playbook.Templates.Values)
                    .Select(template => JinjaYaml.Fill(template.Text, run.Scope.Names).Text)
            select text.Trim();
        return ids.Distinct().ToList() is [var only] && Numbers.Count(only) is { } id ? $"{id}" : null;
    }

    private static string? IdModule(YamlNode task) => Array.Find(
        ["copy", "template"], module => task.Module(module).Argument("dest")?.EndsWith("/myid", StringComparison.Ordinal) == true);

    private static bool IsOfInventory(Position place) => Playbook.RoleOf(Path.GetFullPath(place.File)) is null
        && !place.File.EndsWith(".j2", StringComparison.Ordinal);

    private static bool Fits(WrittenSettings settings, NodeRole role) => settings.Known("process.roles") is { } roles
        ? PropertiesReader.RoleOf(roles) is var written && (written == role || written == NodeRole.Combined)
        : role == NodeRole.Broker || settings.Values.ContainsKey("process.roles");

    private List<WrittenSettings> Write(string host, IReadOnlyList<RoleTemplate> templates)
    {
        var byTasks =
            from walk in _templateTasks
            where walk.Use.IsFor(host) != false
            from run in walk.RunsOn(host)
            from template in TemplatesOf(run, walk.Use, templates)
            select new WrittenSettings(template, template.Write(run.Scope, run.Task.Module("template")));
        var withoutTasks =
            from template in templates
            from use in uses
            where use.Role == Playbook.RoleOf(template.Path) && use.Tasks.Count == 0 && use.IsFor(host) != false
            select new WrittenSettings(template, template.Write(use.ScopeOf(host)));
        return byTasks.ToList() is { Count: > 0 } written ? written : [.. withoutTasks];
    }
}
