using System.CommandLine;

namespace KafkaChaos.Tool;

/// <summary>Keeps the warnings that need no action behind <c>--verbose</c>.</summary>
internal static class Details
{
    private const string Name = "--verbose";

    /// <summary>For a command that has no <c>--verbose</c> of its own.</summary>
    public static Option<bool> Option(string description = "Also show the warnings that need no action.") =>
        new(Name, "-v") { Description = description };

    public static bool AreWanted(ParseResult parsed) => parsed.CommandResult.Command.Options.OfType<Option<bool>>()
        .Any(option => (option.Name == Name || option.Aliases.Contains(Name)) && parsed.GetValue(option));

    /// <summary>The errors and warnings that the user is to see.</summary>
    public static IEnumerable<Problem> Shown(ParseResult parsed, IEnumerable<Problem> problems) =>
        problems.Where(problem => !problem.IsDetail || AreWanted(parsed));
}
