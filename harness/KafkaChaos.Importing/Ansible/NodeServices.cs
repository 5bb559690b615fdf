using System.Text.RegularExpressions;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Finds a node's unit, its file and its playbook, by the task that writes its settings.</summary>
internal sealed class NodeServices(Playbook playbook, IReadOnlyList<RoleUse> uses, IReadOnlyList<Source> inventories)
{
    private static readonly string[] Modules = ["systemd", "systemd_service", "service"];

    private readonly List<TaskWalk> _walks =
        [.. uses.Select(use => new TaskWalk(use, task => Modules.Append("template").Any(name => task.Module(name) is not null)))];

    public NodeService Of(Server server, WrittenSettings? written)
    {
        var writers = (
            from walk in _walks
            where written is not null && walk.Use.IsFor(server.Name) != false
            let runs = walk.RunsOn(server.Name).ToList()
            from run in runs
            where run.Task.Module("template") is not null && NodeFiles.TemplatesOf(run, walk.Use, [written!.Template]).Any()
            select (walk.Use, File: run.Argument("template", "dest")?.KnownText, Unit: UnitOf(server, run, runs))).ToList();

        // Only a whole playbook has all that the role needs.
        var plays = writers.Where(writer => writer.Use.IsFor(server.Name) == true).Select(writer => writer.Use.Play!.At.File);
        var play = Only(plays) ?? Only(plays.Where(path => Path.GetFileNameWithoutExtension(path) == "site"));
        var isInProject = inventories.All(inventory => File.Exists(inventory.FullPath));
        var options = inventories.Select(inventory => $"-i {Word(inventory.FullPath)} ");
        return new(Only(writers.Select(writer => writer.Unit)), Only(writers.Select(writer => writer.File)))
        {
            Replace = play is null || !isInProject
                ? null
                : $"ansible-playbook {string.Concat(options)}{Word(play)} --limit {ShellText.Quoted(server.Name)}",
        };
    }

    // A role may run further services, such as an exporter. The one that a change of the file restarts is the node.
    private static string? UnitOf(Server server, TaskRun writer, List<TaskRun> runs)
    {
        var events = writer.Task.At("notify").Items().Select(name => name.Text()).OfType<string>().ToList();
        var handlers = runs.Where(run =>
            run.Task.At("listen").Items().Select(name => name.Text()).Append(run.Task.TextAt("name")).Intersect(events).Any());
        var fitting = runs.SelectMany(UnitsIn).Where(unit => (server.IsZooKeeper ? OfZooKeeper : OfKafka).IsMatch(unit));
        return Only(handlers.SelectMany(UnitsIn)) ?? Only(fitting);
    }

    private static IEnumerable<string> UnitsIn(TaskRun run)
    {
        const string Ending = ".service";
        var installed = run.Argument("template", "dest")?.KnownText?.Split('/')[^1];
        return Modules.Where(module => run.Task.Module(module).Argument("scope") is null or "system")
            .Select(module => run.Argument(module, "name")?.KnownText)
            .Append(installed?.EndsWith(Ending, StringComparison.Ordinal) == true ? installed : null)
            .OfType<string>()
            .Select(unit => unit.EndsWith(Ending, StringComparison.Ordinal) ? unit[..^Ending.Length] : unit)
            .Where(unit => !Mention.IsOfOtherProgram(unit));
    }

    private static string? Only(IEnumerable<string?> values) => values.Distinct().ToList() is [var only] ? only : null;

    private string Word(string path) => ShellText.Quoted(Path.GetRelativePath(playbook.Root, path).Replace('\\', '/'));

    private static Regex OfZooKeeper => field ??= new("zoo|zk", RegexOptions.IgnoreCase);

    private static Regex OfKafka => field ??= new("^(?!.*(zoo|zk)).*(kafka|broker|controller)", RegexOptions.IgnoreCase);
}
