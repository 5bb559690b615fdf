namespace KafkaChaos.Tool;

/// <summary>Instructions under one heading, such as Rollback.</summary>
internal sealed record RunbookSection(string Heading, IEnumerable<Instruction> Instructions);

/// <summary>A stage as it is printed.</summary>
internal sealed record RunbookChapter(string Title, params IReadOnlyList<RunbookSection> Sections);

/// <summary>What stage 0 of every runbook has.</summary>
/// <param name="Nodes">Those of the cluster, and those that the runbook adds.</param>
/// <param name="Variables">Of its commands.</param>
/// <param name="Commands">See <see cref="NodeCommands"/>.</param>
internal sealed record RunbookSetup(
    IReadOnlyList<Node> Nodes, IReadOnlyList<RunbookVariables> Variables, IReadOnlyList<Instruction> Commands);

/// <summary>The stages of a runbook, with a number for each step. A command stands once, and later steps refer to it.</summary>
/// <param name="areFilesGenerated">Whether a playbook or a container writes the files of nodes.</param>
internal sealed class RunbookDocument(bool areFilesGenerated)
{
    private const string Reading = "Run one step at a time, in bash, with Apache's scripts in the PATH. The # lines are all "
        + "that a command must print, in any order. Repeat a Wait until it does. Stop at any other error or difference.";

    private const string Restarting = "To restart a node, stop it, replace it if the step names a release, and start it";

    private const string Generated = "If a playbook or a container makes a node, put each new release into your own files first.";

    private const string Overwritten = "Make this edit in your own template or variables, too. Otherwise the next playbook "
        + "or container undoes it.";

    private readonly Dictionary<string, string> _firstSteps = [];

    /// <param name="setup">Begins the first chapter.</param>
    /// <param name="chapters">From stage 0.</param>
    public static Document Of(RunbookSetup setup, IEnumerable<RunbookChapter> chapters)
    {
        var areFilesGenerated = setup.Nodes.Any(node => node.Address.Service is { Replace: not null } or { Start: not null });
        var (writer, document) = (new RunbookDocument(areFilesGenerated), new Document());
        foreach (var (stage, (title, sections)) in chapters.Index())
        {
            document.Heading($"Stage {stage}: {title}", level: 2).Append(stage == 0 ? Of(setup) : null);
            var steps = 0;
            foreach (var (heading, instructions) in sections.Where(section => section.Instructions.Any()))
            {
                document.Heading(heading, level: 3).List(instructions.Select(step => writer.ItemOf(step, $"{stage}.{++steps}")));
            }
        }

        return document;
    }

    private static Document Of(RunbookSetup setup)
    {
        var nodes =
            from node in setup.Nodes
            where node.ExistingId is not null || node.Address.Host is not null
            select new Phrase[] { node.Name, $"{node.ExistingId}", node.Address.Host ?? "" };
        var variables = setup.Variables.Select(group =>
            Item($"{string.Join(", ", group.Names)}: {group.Text}", group.Command is null ? [] : [group.Command]));
        return new Document()
            .Paragraph(Reading)
            .Table(["Node", "Id", "Host"], nodes)
            .Heading(setup.Variables.Count > 0 ? "Set these variables in each shell that you use" : "", level: 3)
            .List(variables)
            .Heading(setup.Commands.Count > 0 ? Restarting : "", level: 3)
            .Paragraph(setup.Commands.Count > 0 ? Generated : "")
            .List(setup.Commands.Select(command => Item(command.Text, command.Lines)));
    }

    private static ListItem Item(string text, IEnumerable<string> code) => new(text, Body: new Document().Code(code));

    private ListItem ItemOf(Instruction instruction, string number)
    {
        var text = Readable(instruction.Text);
        if (instruction is Instruction.Shell { Prints: not null } check)
        {
            text = $"{(check.Repeats ? "Wait" : "Check")}: {text}";
        }

        var (isCommand, key) = (instruction is Instruction.Shell, KeyOf(instruction));
        if ((isCommand || instruction is Instruction.Restart { Waits.Count: > 0 }) && !_firstSteps.TryAdd(key, number))
        {
            var first = _firstSteps[key];
            return new(isCommand ? $"{text} See {first}." : $"{text.TrimEnd(':')}, with the commands under {first}.", number);
        }

        var (ending, code) = CodeOf(instruction);
        var parts = instruction.Parts().Select((part, index) => ItemOf(part, $"{number}.{index + 1}"));
        var body = new Document().Code(code).Paragraph(instruction is Instruction.Edit && areFilesGenerated ? Overwritten : null);
        return new(ending is null ? text : text.TrimEnd(':') + ending, number, body.List(parts));
    }

    private static string KeyOf(Instruction instruction) => string.Join(
        '\n',
        instruction.WithAllParts().SelectMany(part => part is Instruction.Shell command
            ? [.. command.Lines, .. command.Prints ?? [], command.Otherwise ?? ""]
            : new[] { part.GetType().Name }));

    private static (string? Ending, IEnumerable<string> Code) CodeOf(Instruction instruction) => instruction switch
    {
        Instruction.Shell { Prints: { } expected } check => (
            check.Otherwise is null ? null : $" If not: {check.Otherwise}",
            check.Lines.Concat(expected.Select(line => $"# {Readable(line)}"))),

        // No program would refuse a placeholder in a configuration file, so the shell makes such lines.
        Instruction.Edit when instruction.Lines.SelectMany(Placeholder.VariablesIn).Any() =>
            (" the lines that this prints:", Printing(instruction.Lines)),
        _ => (null, instruction.Lines),
    };

    private static string[] Printing(IReadOnlyList<string> lines)
    {
        const int MostInOneLine = 2;
        var words = lines.Select(Placeholder.Quoted).Prepend(@"printf '%s\n'");
        return string.Join(lines.Count > MostInOneLine ? " \\\n  " : " ", words).Split('\n');
    }

    private static string Readable(string text) => Placeholder.Fill(text, variable => $"${variable}");
}
