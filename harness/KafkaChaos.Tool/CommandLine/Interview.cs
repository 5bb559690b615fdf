using System.CommandLine;
using System.Globalization;
using System.Text.RegularExpressions;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>Runs a command on a terminal, and starts it again with the option for each answer that is typed.</summary>
internal sealed class Interview
{
    private static readonly AsyncLocal<Interview?> OfCommand = new();

    private readonly List<Reply> _replies = [];
    private readonly HashSet<string> _toldNow = [];
    private readonly HashSet<string> _toldBefore = [];
    private ParseResult _parsed;

    private Interview(ParseResult parsed) => _parsed = parsed;

    /// <summary>That of the command which is running; null without a terminal.</summary>
    public static Interview? Current => OfCommand.Value;

    /// <param name="root">Parses the command line.</param>
    /// <param name="parsed">The command line, which has no errors.</param>
    /// <param name="arguments">Its words.</param>
    /// <param name="invoke">Runs a command line from its beginning.</param>
    /// <returns>The exit code.</returns>
    public static async Task<int> ConductAsync(
        RootCommand root, ParseResult parsed, string[] arguments, Func<ParseResult, string[], Task<int>> invoke)
    {
        if (!Prompt.IsPossible)
        {
            return await invoke(parsed, arguments);
        }

        var interview = OfCommand.Value = new Interview(parsed);
        var words = arguments;
        while (true)
        {
            try
            {
                return await invoke(interview._parsed, words);
            }
            catch (AnsweredException)
            {
                words = interview.StartAgain(root, arguments);
            }
            catch (ScenarioException refusal) when (interview.ReplyIn(refusal) is { } wrong)
            {
                interview.Withdraw(wrong, refusal.Message);
                words = interview.StartAgain(root, arguments);
            }
        }
    }

    /// <inheritdoc cref="Prompt.Ask"/>
    public void Ask(OpenQuestion question)
    {
        var option = _parsed.CommandResult.Command.Options.FirstOrDefault(known => known.Name == question.Option);
        if (option is null || _replies.Exists(reply => reply.Option == option.Name && reply.Suffix == question.Suffix)
            || (_parsed.GetResult(option) is { Implicit: false } && !question.AddsToOption))
        {
            return;
        }

        var typed = option is Option<bool> ? Confirm(question)
            : question.Choices.Count > 0 ? Choose(question)
            : ReadLine(question.Text, question.Default ?? question.Assumed);
        var answer = typed ?? (question.Choices is [var first, ..] ? first.Value : question.Default);
        string[] values = answer is null ? []
            : question.Suffix.Length > 0 ? [answer + question.Suffix]
            : option.Arity.MaximumNumberOfValues > 1 && question.Choices.Count == 0 ? Gap.Split(answer)
            : [answer];
        _replies.Add(new(option.Name, values, IsTyped: typed is not null, question.Suffix));
        if (values.Length > 0)
        {
            throw new AnsweredException();
        }
    }

    /// <summary>Notes a line, and tells whether no earlier start of the command has printed it.</summary>
    public bool IsNews(string line)
    {
        _toldNow.Add(line);
        return !_toldBefore.Contains(line);
    }

    private static string? ReadLine(string question, string? shown)
    {
        Console.Error.Write(SafeText.Line(shown is null ? question : $"{question} [{shown}]") + " ");
        Heartbeat.IsPaused = true;
        var answer = Console.ReadLine()?.Trim();
        Heartbeat.IsPaused = false;
        return answer is { Length: > 0 } ? answer : null;
    }

    // Only a yes gives a flag.
    private static string? Confirm(OpenQuestion question)
    {
        string? answer;
        do
        {
            answer = ReadLine($"{question.Text} Type yes or no.", "no")?.ToUpperInvariant();
        }
        while (answer is not (null or "N" or "NO" or "Y" or "YES"));

        return answer is "Y" or "YES" ? bool.TrueString : null;
    }

    private static string? Choose(OpenQuestion question)
    {
        Console.Error.WriteLine(SafeText.Line(question.Text));
        foreach (var (index, choice) in question.Choices.Index())
        {
            Console.Error.WriteLine(SafeText.Line($"  {index + 1}  {choice.Label}"));
        }

        var values = question.Choices.Select(choice => choice.Value).ToList();
        while (ReadLine($"Type a number from 1 to {values.Count}.", "1") is { } answer)
        {
            var isNumber = int.TryParse(answer, CultureInfo.InvariantCulture, out var number);
            if ((isNumber ? values.ElementAtOrDefault(number - 1) : values.Find(value => value == answer)) is { } chosen)
            {
                return chosen;
            }
        }

        return null;
    }

    /// <returns>The command line with the answers. What follows two dashes is another program's.</returns>
    private string[] StartAgain(RootCommand root, string[] arguments)
    {
        var own = arguments.TakeWhile(word => word != "--").Count();
        var answers = _replies.SelectMany(reply => reply.Values.Select(value => $"{reply.Option}={value}"));
        string[] words = [.. arguments[..own], .. answers, .. arguments[own..]];
        _parsed = RunVerb.Parse(root, words);
        _toldBefore.UnionWith(_toldNow);
        if (UsageErrors.Of(_parsed) is { Count: > 0 } errors)
        {
            Withdraw(_replies[^1], string.Join('\n', errors));
            return StartAgain(root, arguments);
        }

        return words;
    }

    // An empty line that is refused ends the command, because the end of the input would give it again and again.
    private Reply? ReplyIn(ScenarioException refusal) =>
        _replies.FindLast(reply => reply.IsTyped && refusal.Problems.Any(problem => problem.File == reply.Option));

    // Later answers may rest on the wrong one.
    private void Withdraw(Reply wrong, string reason)
    {
        Console.Error.WriteLine(SafeText.Lines(reason));
        var index = _replies.IndexOf(wrong);
        _replies.RemoveRange(index, _replies.Count - index);
    }

    // Blanks stand between the values of an option that may be repeated, but "a, b" is one list.
    private static Regex Gap => field ??= new(@"(?<![,=\s])\s+(?![,=\s])");

    /// <param name="Option">Its name.</param>
    /// <param name="Values">None if the user left the question open.</param>
    /// <param name="IsTyped">False for an empty line.</param>
    /// <param name="Suffix">That of its question.</param>
    private sealed record Reply(string Option, string[] Values, bool IsTyped, string Suffix);

    private sealed class AnsweredException : Exception;
}
