using System.CommandLine;
using System.CommandLine.Invocation;

namespace KafkaChaos.Tool;

/// <summary><c>help [COMMAND] [--all]</c>, and <c>--help</c> of every command.</summary>
internal static class HelpVerb
{
    public const string Name = "help";

    private const int NarrowestTerminal = 60;

    public static Command Create()
    {
        var words = new Argument<string[]>("command") { Description = "The command to explain." };
        var all = new Option<bool>("--all") { Description = "Explain every option." };
        var verb = new Verb(Name, "Explain a command, with examples.", "help run upgrade", "help run --all") { words, all };
        verb.SetAction(parsed =>
        {
            var command = parsed.RootCommandResult.Command;
            foreach (var word in parsed.GetValue(words)!)
            {
                if (command.Subcommands.FirstOrDefault(below => below.Name == word) is not { } found)
                {
                    Console.Error.WriteLine(SafeText.Line(UsageErrors.UnknownCommand(command, word)));
                    return ExitCode.BadInput;
                }

                command = found;
            }

            return Show(command, parsed.GetValue(all));
        });
        return verb;
    }

    public static int Show(Command command, bool isComplete)
    {
        // Lines stay whole in a pipe, so that grep finds an option together with its text.
        var width = Console.IsOutputRedirected ? int.MaxValue : Math.Max(NarrowestTerminal, Console.WindowWidth);
        Console.Out.Write(HelpText.Of(command, width, isComplete));
        return ExitCode.Passed;
    }

    internal sealed class OptionAction : SynchronousCommandLineAction
    {
        public override bool ClearsParseErrors => true;

        public override int Invoke(ParseResult parseResult) => Show(parseResult.CommandResult.Command, isComplete: false);
    }
}
