using System.CommandLine;
using System.CommandLine.Help;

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

    /// <summary>The words that lead to a command, such as <c>run upgrade</c>; none for the root.</summary>
    public static string[] PathOf(Command command) =>
        command.Parents.FirstOrDefault() is Command parent ? [.. PathOf(parent), command.Name] : [];

    /// <summary>The first word of a command line; null if it names no command.</summary>
    public static string? VerbOf(ParseResult parsed) => PathOf(parsed.CommandResult.Command).FirstOrDefault();

    /// <summary>A command and all below it that aren't hidden.</summary>
    public static IEnumerable<Command> Visible(Command command) =>
        command.Hidden ? [] : command.Subcommands.SelectMany(Visible).Prepend(command);
}
