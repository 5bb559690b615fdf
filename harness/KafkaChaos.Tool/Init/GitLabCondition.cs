using System.Text.RegularExpressions;

namespace KafkaChaos.Tool;

/// <summary>Evaluates the <c>if</c> of a rule of GitLab. Null is the answer if that depends on an unknown variable.</summary>
internal sealed class GitLabCondition
{
    /// <summary>The value of a variable that is set, but to a text that nobody knows beforehand.</summary>
    public const string AnyText = "\0";

    /// <summary>Such a text that equals none in the file, as the name of a feature branch does.</summary>
    public const string OtherText = "\u0001";

    private readonly Queue<string> _tokens;
    private readonly IReadOnlyDictionary<string, string?> _variables;

    private GitLabCondition(string text, IReadOnlyDictionary<string, string?> variables) =>
        (_tokens, _variables) = (new(Token.Matches(text).Select(match => match.Value)), variables);

    /// <param name="text">As it is written.</param>
    /// <param name="variables">Those that are known. Null stands for one that is not set.</param>
    public static bool? Holds(string text, IReadOnlyDictionary<string, string?> variables) =>
        new GitLabCondition(text, variables).Either();

    private bool? Either()
    {
        var holds = Both();
        while (Take("||"))
        {
            holds |= Both();
        }

        return holds;
    }

    private bool? Both()
    {
        var holds = Single();
        while (Take("&&"))
        {
            holds &= Single();
        }

        return holds;
    }

    private bool? Single()
    {
        if (Take("!"))
        {
            return !Single();
        }

        if (Take("("))
        {
            var inner = Either();
            return Take(")") ? inner : null;
        }

        var left = Operand();
        return Take("==") ? AreEqual(left, Operand())
            : Take("!=") ? !AreEqual(left, Operand())
            : Take("=~") ? Matches(left, Operand())
            : Take("!~") ? !Matches(left, Operand())
            : left.IsKnown ? !string.IsNullOrEmpty(left.Text)
            : null;
    }

    private static bool? AreEqual(Value left, Value right) => (left, right) switch
    {
        ({ IsKnown: false }, _) or (_, { IsKnown: false }) => null,
        ({ Text: OtherText }, _) or (_, { Text: OtherText }) => left.Text == right.Text,
        ({ Text: AnyText }, { Text: not null }) or ({ Text: not null }, { Text: AnyText }) => null,
        _ => left.Text == right.Text,
    };

    private static bool? Matches(Value subject, Value pattern)
    {
        if (subject is not { IsKnown: true, Text: not (AnyText or OtherText) }
            || pattern.Text is not ['/', .. var rest] || !rest.Contains('/'))
        {
            return null;
        }

        try
        {
            var options = RegexOptions.NonBacktracking | (rest.EndsWith('i') ? RegexOptions.IgnoreCase : RegexOptions.None);
            return Regex.IsMatch(subject.Text ?? "", rest[..rest.LastIndexOf('/')], options);
        }
        catch (Exception unreadable) when (unreadable is ArgumentException or NotSupportedException)
        {
            return null;
        }
    }

    private Value Operand() => (_tokens.TryDequeue(out var token) ? token : "") switch
    {
        ['$', .. var name] => new(_variables.TryGetValue(name.Trim('{', '}'), out var value), value),
        ['"' or '\'', .. var text, _] => new(true, text),
        "null" => new(true, null),
        var other => new(other.StartsWith('/'), other),
    };

    private bool Take(string token) => _tokens.TryPeek(out var next) && next == token && _tokens.TryDequeue(out _);

    private static Regex Token => field ??=
        new("""\$\{?\w+\}?|"[^"]*"|'[^']*'|/(\\.|[^/\\])*/[a-z]*|&&|\|\||[=!][=~]|\w+|\S""");

    private readonly record struct Value(bool IsKnown, string? Text);
}
