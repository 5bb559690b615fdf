namespace KafkaChaos.Tool;

/// <summary>Says once how to stop, replace and start the nodes of a runbook. A rehearsal uses its containers instead.</summary>
internal static class NodeCommands
{
    /// <param name="all">The nodes of the cluster, and those that the runbook adds.</param>
    /// <param name="instructions">All of the runbook.</param>
    public static List<Instruction> Of(IReadOnlyList<Node> all, IEnumerable<Instruction> instructions)
    {
        var steps = instructions.SelectMany(instruction => instruction.WithAllParts())
            .Where(step => step is Instruction.Start or Instruction.Stop or Instruction.Restart).ToList();
        var nodes = all.IntersectBy(steps.SelectMany(step => step.Nodes), node => node.Name).ToList();
        var upgraded = steps.Where(step => step is Instruction.Restart { Release: not null }).SelectMany(step => step.Nodes).ToList();

        // Beside containers, a node without commands is a new one, and has no unit either.
        var hasUnits = all.All(node => node.Address.Service is { Start: null, Restart: null });
        Func<Node, Way?>[] ways =
        [
            node => Command("Stop", node, node.Address.Service.Stop, hasUnits),
            node => Replacement(node.Address.Service, upgraded.Contains(node.Name)),
            node => Command("Start", node, node.Address.Service.Start, hasUnits),
            node => Other(node.Address.Service, hasUnits),
        ];
        return
        [
            .. from wayOf in ways
               from alike in nodes.GroupBy(wayOf, node => node.Name)
               let way = alike.Key
               where way is not null
               select new Instruction.Note($"{way.Verb} {Names.Or(alike)}{way.Rest}") { Lines = way.Line is null ? [] : [way.Line] },
        ];
    }

    private static Way? Command(string verb, Node node, string? line, bool hasUnits)
    {
        var unit = node.Address.Service.Unit is { } known ? ShellText.Quoted(known)
            : hasUnits ? Placeholder.Word(Placeholder.Unit)
            : null;
        return line is not null ? new(verb, ":", line)
            : unit is not null ? new(verb, ", on that node:", $"sudo systemctl {verb.ToLowerInvariant()} {unit}")
            : null;
    }

    private static Way? Replacement(NodeService service, bool isUpgraded) => service switch
    {
        { Replace: { } line, Restart: not null } => new("Before you change the image or settings of", ", turn updates off:", line),

        // In a move, a playbook would write all new voters into a node's list at once.
        _ when !isUpgraded => null,
        { Replace: { } line } => new("Replace", ":", line),
        { Start: null, Restart: null } => new("Replace", ": install the release there, and keep the settings and the data."),
        _ => new("Replace", ": name the release's image in your files."),
    };

    private static Way? Other(NodeService service, bool hasUnits) => service switch
    {
        { Restart: { } line } => new("Restart", ", with what its StatefulSet has by then:", line),
        { Start: null, Unit: null } when !hasUnits => new("Run", " in the same way as the others."),
        _ => null,
    };

    /// <summary>A sentence around the names of the nodes, and its command.</summary>
    private sealed record Way(string Verb, string Rest, string? Line = null);
}
