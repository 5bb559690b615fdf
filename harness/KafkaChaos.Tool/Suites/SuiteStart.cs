using System.CommandLine;
using System.Text.RegularExpressions;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>The results that a command line will write, which must not stay those of an earlier night if it fails.</summary>
/// <remarks>It needs no valid input. If the tool can't be built, <c>harness/launcher/results.bash</c> takes its place.</remarks>
/// <param name="Runs">The folder that has them.</param>
/// <param name="Name">That of the suite; null for a merge, which learns it from its shards.</param>
internal sealed record SuiteStart(string Runs, string? Name)
{
    /// <summary>The launcher sets it for the check before it sets Docker up, because the tool may not start again.</summary>
    private const string LauncherVariable = "KAFKACHAOS_NOT_STARTED";

    private (int Number, int Count)? Part { get; init; }

    private BatchFolder Folder => new(Runs, Console.Error.WriteLine);

    private static Regex ScenarioKey => field ??= new("""^[^#\n]*(question|steps)"? *:""", RegexOptions.Multiline);

    private static Regex BatchKey => field ??= new("^scenarios:", RegexOptions.Multiline);

    /// <summary>Replaces the results with "not started".</summary>
    /// <param name="parsed">It may have errors.</param>
    /// <param name="isCheck">Whether it is only an <see cref="InputCheck"/>, which marks a suite only for the launcher.</param>
    /// <returns>Null unless a suite is to run now.</returns>
    public static SuiteStart? Begin(ParseResult parsed, bool isCheck)
    {
        var suite = isCheck && Environment.GetEnvironmentVariable(LauncherVariable) != "true" ? null : Of(parsed);
        suite?.Folder.KeepNotStarted(suite.Name, suite.Part);
        return isCheck ? null : suite;
    }

    /// <summary>Removes the "not started" of a shard that has all its verdicts. Any other suite has replaced it.</summary>
    public void End(int exitCode)
    {
        if (Part is not null && exitCode is ExitCode.Passed or ExitCode.Failed or ExitCode.Inconclusive)
        {
            File.Delete(Folder.JUnit);
            File.Delete(Folder.Page);
        }
    }

    /// <summary>Tells the summary of a GitHub job that the command has ended without a result.</summary>
    public void Fail()
    {
        if (Environment.GetEnvironmentVariable(ToolContainer.SummaryVariable) is not { Length: > 0 } summary)
        {
            return;
        }

        try
        {
            var name = Markdown.Text(Name ?? Runs);
            File.AppendAllText(summary, $"### Not started: {name}\n\n{BatchFolder.NoResult} {BatchFolder.SeeTheLog}\n");
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            // The exit code and the message of the first failure matter more.
        }
    }

    /// <returns>Null if the command runs no suite. One scenario has a folder of its own.</returns>
    private static SuiteStart? Of(ParseResult parsed)
    {
        var command = parsed.CommandResult.Command;
        var words = command.Arguments.Take(1).SelectMany(argument => parsed.GetResult(argument)?.Tokens ?? [])
            .Select(token => token.Value)
            .TakeWhile(word => !UsageErrors.LooksLikeOption(word))
            .ToList();
        return CommandTree.VerbOf(parsed) switch
        {
            _ when parsed.Action is { ClearsParseErrors: true } || ValuesOf(parsed, "--write") is not null => null,
            CheckVerb.Name when ValuesOf(parsed, CheckVerb.Shards) is not null && words is [{ Length: > 0 } folder, ..] =>
                new(folder, null),
            RunVerb.Name when command is RunSubcommand => OfRun(parsed, command.Name),
            RunVerb.Name when words is [var only] && BuiltIns.Look(only) is var path && !Directory.Exists(path) =>
                HasSuiteOption(parsed) || !IsScenario(path) ? OfRun(parsed, BuiltIns.NameOf(only)) : null,
            RunVerb.Name when words.Count > 0 => OfRun(parsed, string.Join(", ", words)),
            RunVerb.Name when HasSuiteOption(parsed) => OfRun(parsed, BuiltIns.Default),
            _ => null,
        };
    }

    private static SuiteStart? OfRun(ParseResult parsed, string name)
    {
        // A typing error must not leave a new folder wherever the user is.
        var runs = ValuesOf(parsed, "--runs") is { } given ? given.LastOrDefault()
            : Directory.Exists(Home.DefaultRuns) ? Home.DefaultRuns
            : null;
        var part = Shard.Parse(ValuesOf(parsed, "--shard")?.LastOrDefault());
        return string.IsNullOrEmpty(runs) ? null : new(runs, name) { Part = part };
    }

    // The parser's own values throw if the command line has an error.
    private static List<string>? ValuesOf(ParseResult parsed, string name) =>
        parsed.CommandResult.Command.Options.FirstOrDefault(option => option.Name == name) is { } option
        && parsed.GetResult(option) is { Implicit: false } given
            ? [.. given.Tokens.Select(token => token.Value)]
            : null;

    private static bool HasSuiteOption(ParseResult parsed) => new BatchOptions().Names.Any(name => ValuesOf(parsed, name) is not null);

    // What is missing or too broken to tell may be a suite.
    private static bool IsScenario(string? path) =>
        path is not null
        && SourceFile.Open(path, Position.Whole(path), "", new Problems()) is { } file
        && ScenarioKey.IsMatch(file.Text)
        && !BatchKey.IsMatch(file.Text);
}
