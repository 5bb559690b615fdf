using System.CommandLine;
using System.CommandLine.Help;
using KafkaChaos.Tool.Explain;
using KafkaChaos.Tool.Explore;

namespace KafkaChaos.Tool;

/// <summary>All commands of the tool.</summary>
internal sealed class CommandTree : RootCommand
{
    public CommandTree()
        : base("Breaks a real Kafka cluster in containers, and checks that it keeps its quorum and its records.")
    {
        Command[] hidden = [GuardVerb.Create(), GuardClusterVerb.Create(), ExportVerb.Create()];
        foreach (var command in Tasks.SelectMany(task => task.Commands).Concat(hidden))
        {
            Add(command);
        }

        foreach (var command in Visible(this))
        {
            UsageErrors.GuardValidators(command);
        }

        Options.OfType<HelpOption>().Single().Action = new HelpVerb.OptionAction();
    }

    /// <summary>The commands that people type, grouped as the help shows them.</summary>
    public IReadOnlyList<(string Title, Command[] Commands)> Tasks { get; } =
    [
        ("Get started", [InitVerb.Create(), ListVerb.Create(), DoctorVerb.Create()]),
        ("Test in containers",
            [RunVerb.Create(), new UpVerb(), ExplainVerb.Create(), ExploreVerb.Create(), ValidateVerb.Create(), CleanVerb.Create()]),
        ("Plan without Docker", [ImportVerb.Create(), PlanVerb.Create(), AdviseVerb.Create()]),
        ("Read results", [RunsVerb.Create(), ShowVerb.Create(), OpenVerb.Create(), CompareVerb.Create(), CheckVerb.Create()]),
        ("Work with a running cluster", [WatchVerb.Create(), HealVerb.Create(), DashboardsVerb.Create()]),
        ("Get help", [HelpVerb.Create(), CompletionVerb.Create(), SchemaVerb.Create()]),
    ];

    /// <summary>Whether a command calls <see cref="InputCheck.StopHere"/> when it has read its input.</summary>
    public static bool ChecksInput(ParseResult parsed) =>
        VerbOf(parsed) is RunVerb.Name or UpScenario.Name or ExplainVerb.Name or ExploreVerb.Name;

    /// <summary>Whether a canceled command ends by itself, when it has removed what it made.</summary>
    /// <remarks>The others have nothing to remove, and may be too busy to notice that they are to end.</remarks>
    public static bool CleansUp(ParseResult parsed) =>
        VerbOf(parsed) is RunVerb.Name or UpScenario.Name or WatchVerb.Name or ExploreVerb.Name or ExplainVerb.Name
            or "clean" or "doctor" or GuardVerb.Name or GuardClusterVerb.Name or ExportVerb.Name;

    /// <summary>The words that lead to a command, such as <c>run upgrade</c>; none for the root.</summary>
    public static string[] PathOf(Command command) =>
        command.Parents.FirstOrDefault() is Command parent ? [.. PathOf(parent), command.Name] : [];

    /// <summary>The first word of a command line; null if it names no command.</summary>
    public static string? VerbOf(ParseResult parsed) => PathOf(parsed.CommandResult.Command).FirstOrDefault();

    /// <summary>A command and all below it that aren't hidden.</summary>
    public static IEnumerable<Command> Visible(Command command) =>
        command.Hidden ? [] : command.Subcommands.SelectMany(Visible).Prepend(command);
}
