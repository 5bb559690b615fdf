using static KafkaChaos.Planning.MoveFacts;

namespace KafkaChaos.Tool;

/// <summary>Makes each instruction's sentence and its data from the same arguments, so that they can't differ.</summary>
internal static class Instructions
{
    public static Instruction.Shell Run(NodeKind tools, string text, params IEnumerable<string> lines) =>
        new(text, tools) { Lines = [.. lines] };

    public static Instruction.Shell RunOn(IReadOnlyList<Node> nodes, string text, params IEnumerable<string> lines) =>
        Run(nodes[0].Kind, $"On {(nodes.Count > 1 ? "each of " : "")}{Labels(nodes)}: {text}") with
        {
            Nodes = NamesOf(nodes),
            Lines = [.. lines.Select(line => On(nodes, line))],
        };

    public static Instruction.Shell MustPrint(this Instruction.Shell command, params IEnumerable<string> lines) =>
        command with { Prints = [.. lines] };

    public static Instruction.Shell Until(this Instruction.Shell command, params IEnumerable<string> lines) =>
        command with { Prints = [.. lines], Repeats = true };

    public static Instruction.Shell Else(this Instruction.Shell check, string advice) => check with { Otherwise = advice };

    /// <summary>Counts the lines of the nodes' configuration files that begin with a pattern.</summary>
    public static Instruction.Shell CountSettings(IReadOnlyList<Node> nodes, string text, string pattern) =>
        RunOn(nodes, text, $"grep -ciE '^ *({pattern})' {Config}");

    public static Instruction Copy(Node model, Node node)
    {
        string?[] listeners =
        [
            node.IsBroker ? $"{ClientEndpoint(node)} to clients" : null,
            node.IsController ? $"{QuorumEndpoint(node)} as its controller listener" : null,
        ];
        var text = $"Install {Labels(node)} in zone {node.Zone} on an empty disk, unless a rollback has left it there. "
            + $"Give it a copy of the configuration of {Labels(model)}.";
        var own = $" Change listeners and advertised.listeners so that it advertises {Names.And(listeners.OfType<string>())}.";
        return new Instruction.Copy(node.Kind == NodeKind.Kafka ? text + own : text, model.Name) { Nodes = [node.Name] };
    }

    public static Instruction Edit(IReadOnlyList<Node> nodes, IReadOnlyList<string> removes, params IReadOnlyList<string> lines)
    {
        string?[] clauses = [removes.Count > 0 ? $"remove any {Names.Or(removes)}" : null, lines.Count > 0 ? "set" : null];
        var text = $"In {FileOf(nodes)}, {string.Join(", and ", clauses.OfType<string>())}";
        return new Instruction.Edit(text + (lines.Count > 0 ? ":" : "."), removes) { Nodes = NamesOf(nodes), Lines = lines };
    }

    public static string FileOf(IReadOnlyList<Node> nodes)
    {
        var file = On(nodes, Config);
        return $"{(file != Config ? file : nodes[0].Kind == NodeKind.ZooKeeper ? "zoo.cfg" : "the properties file")} of {Labels(nodes)}";
    }

    public static Instruction Backup(IReadOnlyList<Node> nodes, string name) =>
        new Instruction.Backup($"Keep a copy of {FileOf(nodes)}:", name)
        {
            Nodes = NamesOf(nodes),
            Lines = [On(nodes, $"cp -p {Config} {Config}.{name}")],
        };

    public static Instruction Restore(IReadOnlyList<Node> nodes, string name) =>
        new Instruction.Restore($"Put back {FileOf(nodes)}. Repeat any later edit of your own:", name)
        {
            Nodes = NamesOf(nodes),
            Lines = [On(nodes, $"cp -p {Config}.{name} {Config}")],
        };

    /// <summary>A value of the user's, which Java reads as it is, and nobody takes for a placeholder.</summary>
    public static string Literal(string value) =>
        JavaProperties.Escape(value).Replace(":?}", @":\?}", StringComparison.Ordinal);

    public static string Setting(string key, string value) => $"{key}={Literal(value)}";

    public static IEnumerable<string> OwnSettings(Node node) => node.Settings.Select(setting => Setting(setting.Key, setting.Value));

    public static Instruction Start(IReadOnlyList<Node> nodes, params IReadOnlyList<Instruction.Shell> waits) =>
        new Instruction.Start($"Start {Labels(nodes)}, and wait:", waits) { Nodes = NamesOf(nodes) };

    public static Instruction Stop(params IReadOnlyList<Node> nodes) =>
        new Instruction.Stop($"Only then stop {Labels(nodes)}. Keep the data until you are sure.") { Nodes = NamesOf(nodes) };

    public static Instruction.Restart Restart(IReadOnlyList<Node> nodes, params IReadOnlyList<Instruction.Shell> waits) =>
        RestartWith(null, nodes, waits);

    public static Instruction.Restart RestartWith(
        string? release, IReadOnlyList<Node> nodes, params IReadOnlyList<Instruction.Shell> waits)
    {
        var software = release is null ? "" : $" with {ProjectVersion.Name(nodes[0].Kind, release)}";
        var how = nodes.Count > 1 ? " one at a time, and wait after each:" : ", and wait:";
        return new($"Restart {Labels(nodes)}{software}{how}", waits) { Nodes = NamesOf(nodes), Release = release };
    }

    /// <summary>So its role moves only once.</summary>
    /// <param name="restart">Of Kafka's nodes.</param>
    /// <param name="line">Prints the id of the active controller.</param>
    public static Instruction.Restart ControllerLast(this Instruction.Restart restart, string line) => restart.Nodes.Count == 1
        ? restart
        : restart with { Controller = Run(NodeKind.Kafka, "First see the controller's id. That node goes last.", line) };

    public static List<string> NamesOf(IEnumerable<Node> nodes) => [.. nodes.Select(node => node.Name)];
}
