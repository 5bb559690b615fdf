using System.CommandLine;
using System.CommandLine.Parsing;

namespace KafkaChaos.Tool;

/// <summary>Says what is wrong with a command line, and what was probably meant.</summary>
internal static class UsageErrors
{
    /// <returns>Empty if the command may run.</returns>
    public static IReadOnlyList<string> Of(ParseResult parsed)
    {
        var command = parsed.CommandResult.Command;
        if (command is RootCommand && parsed.Errors.Count > 0 && parsed.UnmatchedTokens is [var word, ..])
        {
            return [word.StartsWith('-') ? UnknownOption(command, word) : UnknownCommand(command, word)];
        }

        // The parser skips a first word that it doesn't know, and takes the second for the command.
        if (parsed.Errors.Count > 0 && parsed.UnmatchedTokens is [var first and not ['-', ..], ..] && IsFirst(first, parsed))
        {
            return [UnknownCommand(parsed.RootCommandResult.Command, first)];
        }

        // An unknown option makes its value a stray argument, so the parser's own errors would mislead.
        var isChecked = !command.Hidden && parsed.Action is not { ClearsParseErrors: true };
        return isChecked && UnknownOptions(parsed) is { Count: > 0 } unknown
            ? unknown.ConvertAll(option => UnknownOption(command, option))
            : [.. parsed.Errors.Select(Describe).Distinct()];
    }

    /// <summary>A word with one dash, such as <c>-kraft</c>, is no option: it may be a part of a run's name.</summary>
    public static bool LooksLikeOption(string word) => word is ['-', '-', _, ..] or ['-', > '9'] && !Path.Exists(word);

    /// <summary>Makes it a usage error when a validator reads a value that is missing or malformed, which throws.</summary>
    public static void GuardValidators(Command command)
    {
        Guard(command.Validators);
        foreach (var option in command.Options)
        {
            Guard(option.Validators);
        }
    }

    public static string UnknownCommand(Command parent, string word)
    {
        if (parent is RootCommand && word is "test" or "bench")
        {
            return $"{word} needs a clone of KafkaChaos. There, type ./kafkachaos {word}.";
        }

        var commands = parent.Subcommands.SelectMany(CommandTree.Visible).ToList();
        var name = Nearest(word, commands.ConvertAll(command => command.Name));
        var meant = commands.Find(command => command.Name == name) is { } found ? NameOf(found)
            : BuiltIns.Scenarios.Any(file => BuiltIns.NameOf(file) == word) ? $"run {word}"
            : parent.Options.FirstOrDefault(option => option.Name == $"--{word}")?.Name;
        return $"{NameOf(parent)} has no command {word}.{Suggest(meant)}";
    }

    private static bool IsFirst(string word, ParseResult parsed) =>
        parsed.Tokens is [{ Type: TokenType.Argument } token, ..] && token.Value == word;

    private static void Guard<T>(List<Action<T>> validators)
        where T : SymbolResult
    {
        var unguarded = validators.ToList();
        validators.Clear();
        validators.Add(given =>
        {
            try
            {
                unguarded.ForEach(validate => validate(given));
            }
            catch (InvalidOperationException unreadable)
            {
                given.AddError(unreadable.Message);
            }
        });
    }

    // The parser's own message for a number names a type of .NET.
    private static string Describe(ParseError error) =>
        error.SymbolResult is OptionResult { Option: Option<int> or Option<int?>, Tokens: [var token] } result
        && !int.TryParse(token.Value, out _)
            ? $"{result.Option.Name}: expected a whole number; given {token.Value}"
            : error.Message;

    // The parser gives an option that it doesn't know to the next argument that is free.
    private static List<string> UnknownOptions(ParseResult parsed)
    {
        var foreign = (parsed.CommandResult.Command as Verb)?.ForeignCommand;
        var words = parsed.CommandResult.Children.OfType<ArgumentResult>()
            .SelectMany(result => result.Argument == foreign ? result.Tokens.Take(1) : result.Tokens)
            .Select(token => token.Value)
            .Concat(parsed.UnmatchedTokens);
        var beforeDashes = parsed.Tokens.TakeWhile(token => token.Type != TokenType.DoubleDash).Select(token => token.Value);
        return [.. beforeDashes.Intersect(words).Where(LooksLikeOption)];
    }

    private static string UnknownOption(Command command, string word)
    {
        var name = word.Split('=')[0];
        var bare = name.TrimStart('-');
        var options = command.Options.Where(option => !option.Hidden).ToList();
        var withThatValue = options.Find(option => HelpText.ValuesOf(option).Contains(bare));
        var names = options.SelectMany(option => option.Aliases.Prepend(option.Name)).Append("--help");
        var meant = withThatValue is not null ? $"{withThatValue.Name} {bare}"
            : Nearest(bare, [.. names.Where(known => known.Length > 2).Select(known => known[2..])]) is { } near ? $"--{near}"
            : null;
        return $"{NameOf(command)} has no option {name}.{Suggest(meant)}";
    }

    private static string? Nearest(string word, List<string> names) => names.Contains(word)
        ? word
        : NearMiss.Of(word, names) ?? names.Find(name => word.Length > 0 && name.StartsWith(word, StringComparison.Ordinal));

    private static string NameOf(Command command) =>
        command is RootCommand ? ToolName.Here : string.Join(' ', CommandTree.PathOf(command));

    private static string Suggest(string? meant) => meant is null ? "" : $" Did you mean {meant}?";
}
