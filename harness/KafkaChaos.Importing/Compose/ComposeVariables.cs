using System.Text;
using System.Text.RegularExpressions;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Fills in variables as docker compose does: <c>$A</c>, <c>${A:-b}</c>, <c>${A?text}</c>; <c>$$</c> is one <c>$</c>.</summary>
/// <param name="shell">The value of an environment variable, which goes before the files.</param>
internal sealed class ComposeVariables(Func<string, string?> shell)
{
    // No honest file reaches these. Each level copies its text, and each line could double a value.
    private const int Deepest = 32;
    private const int MostGrowth = 128 * 1024;

    private readonly Dictionary<string, string> _fromFiles = new(StringComparer.Ordinal);

    /// <summary>Names that have no value anywhere, apart from those that may be a part of a password.</summary>
    public HashSet<string> Missing { get; } = new(StringComparer.Ordinal);

    public void Add(SourceFile file)
    {
        foreach (var (name, value) in Parse(file.Text))
        {
            _fromFiles[name] = value;
        }
    }

    public string? ValueOf(string name) => shell(name) ?? _fromFiles.GetValueOrDefault(name);

    /// <summary>A variable without a value stays a reference, so that nobody takes the setting for one that is left out.</summary>
    public string ValueOrReference(string name)
    {
        if (ValueOf(name) is { } value)
        {
            return value;
        }

        Missing.Add(name);
        return $"${{{name}}}";
    }

    /// <summary>The value of a name that stands alone. After a comma in a list, that may be the rest of a password.</summary>
    public string PassedOn(string name) => OfNode.IsMatch(name) ? ValueOrReference(name) : Unnoted(name);

    /// <summary>Reads lines such as <c>export A="b" # comment</c>. The last of a name holds.</summary>
    public IEnumerable<(string Name, string Value)> Parse(string text) =>
        Line.Matches(text).Select(line => (line.Groups["name"].Value, Guarded(line.Groups["name"].Value, () => ValueIn(line))));

    /// <summary>Computes the value of a variable. If that is a secret, what follows a <c>$</c> in it is not noted.</summary>
    public string Guarded(string name, Func<string> compute)
    {
        var known = SecretPatterns.IsSecretName(name) ? Missing.ToList() : null;
        var value = compute();
        Missing.IntersectWith(known ?? (IEnumerable<string>)Missing);
        return value;
    }

    /// <summary>What nests or grows beyond the limits stays an expression.</summary>
    public string Fill(string text) => Fill(text, depth: 0);

    private string Fill(string text, int depth)
    {
        var filled = new StringBuilder();
        for (var place = 0; place < text.Length; place++)
        {
            var next = place + 1 < text.Length ? text[place + 1] : ' ';
            if (text[place] != '$' || !(next is '$' or '{' or '_' || char.IsAsciiLetter(next)))
            {
                filled.Append(text[place]);
            }
            else if (next == '$')
            {
                filled.Append('$');
                place++;
            }
            else if (next == '{')
            {
                var end = Closing(text, place + 1);
                filled.Append(depth < Deepest ? Braced(text[(place + 2)..end], depth + 1) : Expressions.Unknown);
                place = end;
            }
            else
            {
                var name = NameAt(text, place + 1);

                // A variable is written in capitals, and begins a word.
                var mayBeText = name.Any(char.IsLower) || (place > 0 && char.IsLetterOrDigit(text[place - 1]));
                filled.Append(mayBeText ? Unnoted(name) : ValueOrReference(name));
                place += name.Length;
            }

            if (filled.Length > text.Length + MostGrowth)
            {
                return Expressions.Unknown;
            }
        }

        return filled.ToString();
    }

    private string Unnoted(string name) => ValueOf(name) ?? $"${{{name}}}";

    private string ValueIn(Match line) =>
        line.Groups["single"] is { Success: true } literal ? literal.Value.Replace("\\'", "'", StringComparison.Ordinal)
        : line.Groups["double"] is { Success: true } quoted ? Fill(Escape.Replace(quoted.Value, Unescaped))
        : Fill(Comment.Replace(line.Groups["plain"].Value, "").Trim());

    private static string Unescaped(Match escape) => escape.Value[1] switch
    {
        'n' => "\n",
        't' => "\t",
        '$' => "$$",
        var other => $"{other}",
    };

    // A default may hold a variable with a default of its own.
    private static int Closing(string text, int open)
    {
        var depth = 0;
        for (var place = open; place < text.Length; place++)
        {
            depth += text[place] == '{' ? 1 : text[place] == '}' ? -1 : 0;
            if (depth == 0)
            {
                return place;
            }
        }

        return text.Length;
    }

    private string Braced(string inside, int depth)
    {
        var name = NameAt(inside, 0);
        var rest = inside[name.Length..];
        var (skipsEmpty, way) = rest.StartsWith(':') ? (true, rest[1..]) : (false, rest);
        var value = ValueOf(name);
        var isSet = value is not null && !(skipsEmpty && value.Length == 0);
        return way switch
        {
            ['-', .. var other] => isSet ? value! : Fill(other, depth),
            ['+', .. var other] => isSet ? Fill(other, depth) : "",
            _ => ValueOrReference(name),
        };
    }

    private static string NameAt(string text, int start) => string.Concat(text.Skip(start).TakeWhile(letter => letter == '_' || char.IsAsciiLetterOrDigit(letter)));

    // A value in quotes ends at the closing one, which may be in a later line.
    private static Regex Line => field ??= new(
        @"^[ \t]*(export[ \t]+)?(?<name>[\w.-]+)[ \t]*[=:]([ \t]*'(?<single>(\\'|[^'])*)'|[ \t]*""(?<double>(\\.|[^""\\])*)""|(?<plain>.*))",
        RegexOptions.CultureInvariant | RegexOptions.Multiline);

    private static Regex OfNode => field ??= new("^(KAFKA|ZOO(KEEPER)?)_", RegexOptions.CultureInvariant);

    private static Regex Comment => field ??= new(@"\s#.*", RegexOptions.CultureInvariant);

    private static Regex Escape => field ??= new(@"\\[nt$""\\]", RegexOptions.CultureInvariant);
}
