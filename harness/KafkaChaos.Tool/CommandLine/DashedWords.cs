using System.CommandLine;
using System.CommandLine.Parsing;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>An argument that has files, and after <c>--</c> a command.</summary>
internal sealed record DashedWords(string[] Files, string[] Command)
{
    public static DashedWords Read(ParseResult parsed, Argument<string[]> argument)
    {
        var words = parsed.GetValue(argument) ?? [];
        var behindDashes = parsed.Tokens.SkipWhile(token => token.Type != TokenType.DoubleDash).Skip(1).Count();
        return new(words[..^behindDashes], words[^behindDashes..]);
    }

    /// <summary>On a linked machine, the user's own program has looked.</summary>
    /// <exception cref="ScenarioException">The user's machine lacks the command's program.</exception>
    public DashedWords RequireProgram()
    {
        if (Command is [var program, ..] && LinkedMachine.Current is null && ProblemOf(program) is { } problem)
        {
            throw new ScenarioException([Problem.Of(Harmless.Command(program), problem)]);
        }

        return this;
    }

    private static string? ProblemOf(string program)
    {
        if (!UserCommand.IsProgram(program))
        {
            var needsShell = program is "cd" or "export" or "source" || program.AsSpan().ContainsAny(" =");
            return $"there is no such program{(needsShell ? "; no shell reads the command, so write: -- sh -c 'COMMAND'" : "")}";
        }

        // A wrapper such as gradlew often loses this mode on its way through Windows or a zip file.
        const UnixFileMode Executable = UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;
        var isPath = Path.GetFileName(program) != program;
        return isPath && !OperatingSystem.IsWindows() && (File.GetUnixFileMode(program) & Executable) == 0
            ? "is not executable; use chmod +x, or put sh before it"
            : null;
    }
}
