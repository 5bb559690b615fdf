using System.Text.RegularExpressions;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>Finds the selectors of a PromQL expression. Whether the expression is right is for Prometheus to say.</summary>
internal static class SelectorScan
{
    private static readonly HashSet<string> Operators = new(["and", "or", "unless", "atan2", "bool", "offset", "inf", "nan"], StringComparer.OrdinalIgnoreCase);

    // Lists of labels follow them, with or without a blank.
    private static readonly HashSet<string> Grouping = new(["by", "without", "on", "ignoring", "group_left", "group_right"], StringComparer.OrdinalIgnoreCase);

    public static IReadOnlyList<Selector> Of(string expression)
    {
        var found = new List<Selector>();
        var calls = new Stack<string>();
        var tokens = Token.Matches(expression).Where(token => !token.Groups["skipped"].Success).ToList();
        for (var i = 0; i < tokens.Count; i++)
        {
            var (word, next) = (tokens[i].Value, tokens.ElementAtOrDefault(i + 1)?.Value);
            if (word == "(")
            {
                calls.Push("");
            }
            else if (word == ")")
            {
                calls.TryPop(out _);
            }
            else if (Grouping.Contains(word))
            {
                i = next == "(" ? EndOf(tokens, i + 1, ")") : i;
            }
            else if (tokens[i].Groups["name"].Success && next == "(")
            {
                calls.Push(word);
                i++;
            }
            else if (word == "{" || (tokens[i].Groups["name"].Success && !Operators.Contains(word) && !(next is not null && Grouping.Contains(next))))
            {
                var braces = word == "{" ? i : i + 1;
                var end = braces < tokens.Count && tokens[braces].Value == "{" ? EndOf(tokens, braces, "}") : i;
                found.Add(Selected(expression, tokens, i, end, calls.Any(call => call is "absent" or "absent_over_time")));
                i = end;
            }
        }

        return found;
    }

    private static int EndOf(List<Match> tokens, int from, string closing)
    {
        var end = tokens.FindIndex(from, token => token.Value == closing);
        return end < 0 ? tokens.Count - 1 : end;
    }

    private static Selector Selected(string expression, List<Match> tokens, int first, int last, bool isAbsence)
    {
        var labels = new List<LabelMatch>();
        var name = tokens[first].Groups["name"].Success ? tokens[first].Value : null;
        for (var i = first; i <= last; i++)
        {
            if (i + 2 <= last && tokens[i + 1].Value is "=" or "!=" or "=~" or "!~")
            {
                labels.Add(new(Unquoted(tokens[i].Value), tokens[i + 1].Value, Unquoted(tokens[i + 2].Value)));
                i += 2;
            }
            else if (tokens[i].Groups["text"].Success)
            {
                // From Prometheus 3 on, a name with other characters stands in the braces.
                name = Unquoted(tokens[i].Value);
            }
        }

        name ??= labels.Find(label => label is { Label: "__name__", Operator: "=" })?.Value;
        return new(name, expression[tokens[first].Index..(tokens[last].Index + tokens[last].Length)], [.. labels.Where(label => label.Label != "__name__")], isAbsence);
    }

    private static string Unquoted(string word) => word.Length < 2 ? word : word[0] switch
    {
        '`' => word.Trim('`'),
        '"' or '\'' => Escaped.Replace(word[1..^1], match => match.Value[1] switch { 'n' => "\n", 't' => "\t", var other => other.ToString() }),
        _ => word,
    };

    // Comments, numbers and durations are no names; a range in brackets holds nothing else.
    private static Regex Token => field ??= new(
        """(?<skipped>#[^\n]*|\[[^\]]*\]|\d[\w.]*|@\s*(start|end)\(\)|\s+)|(?<text>"(\\.|[^"\\])*"|'(\\.|[^'\\])*'|`[^`]*`)|(?<name>[A-Za-z_:][\w:]*)|[=!]~|[=!<>]=|.""",
        RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant);

    private static Regex Escaped => field ??= new(@"\\.", RegexOptions.CultureInvariant);
}
