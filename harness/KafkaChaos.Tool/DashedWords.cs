using System.CommandLine;
using System.CommandLine.Parsing;
using KafkaChaos.Clusters;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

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
    public DashedWords RequireProgram() => Command is [var program, ..] && LinkedMachine.Current is null && !UserCommand.IsProgram(program)
        ? throw new ScenarioException([Problem.Of(program, "there is no such program")])
        : this;
}
