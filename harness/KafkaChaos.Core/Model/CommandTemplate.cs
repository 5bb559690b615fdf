using System.Text.RegularExpressions;

namespace KafkaChaos.Model;

/// <summary>A command with places for what it is done to, such as <c>ssh {host} sudo systemctl stop kafka</c>. No shell reads it.</summary>
/// <remarks><c>${NAME}</c> stands for an environment variable, except in single quotes.</remarks>
internal sealed class CommandTemplate
{
    /// <summary>What may stand in braces. The first three say which node is meant.</summary>
    public static IReadOnlyList<string> Places { get; } = ["host", "node", "id", "service"];

    private readonly List<List<Part>> _words;

    private CommandTemplate(string text, List<List<Part>> words) => (Text, _words) = (text, words);

    /// <summary>As written.</summary>
    public string Text { get; }

    /// <summary>What is started.</summary>
    public string Program => string.Concat(_words[0].Select(part => part.Text));

    /// <summary>The environment variables that it names.</summary>
    public IEnumerable<string> Variables =>
        _words.SelectMany(word => word).Where(part => part.IsVariable).Select(part => part.Text);

    /// <summary>Whether a variable that this machine lacks stays as written, for a shell that the command starts.</summary>
    /// <remarks>Such files worked before there were variables, unless the name had only letters, like a place.</remarks>
    public bool LeavesToShell(string name) => !name.All(char.IsAsciiLetter) && StartsShell.IsMatch(Text);

    /// <summary>Whether a value can stand in a command, and be taken for nothing else there, not even by a shell on another machine.</summary>
    public static bool IsSafe(string value) => Safe.IsMatch(value);

    /// <param name="text">Words with spaces between them; quotes hold spaces.</param>
    /// <param name="objection">Why it is no such command; empty where it is.</param>
    public static CommandTemplate? Read(string text, out string objection)
    {
        var places = Place.Matches(text).Select(match => match.Groups[1].Value).ToList();
        return Read(text, program => Place.IsMatch(program) ? "the program itself can't depend on the node"
            : places.Find(place => !Places.Contains(place)) is { } unknown ? $"{{{unknown}}} stands for nothing; there are {string.Join(", ", Places.Select(place => $"{{{place}}}"))}"
            : !places.Exists(place => place != Places[^1]) ? "it would do the same whatever node is meant; give it {host}, {node} or {id}"
            : "", out objection);
    }

    /// <summary>The same of a command that is only ever done to one thing, and so has no such places.</summary>
    public static CommandTemplate? ReadWhole(string text, out string objection) =>
        Read(text, _ => Place.Match(text) is { Success: true } place ? $"{place.Value} stands for nothing here; write it out" : "", out objection);

    /// <summary>The command for one node.</summary>
    /// <param name="values">Of each of the <see cref="Places"/>.</param>
    /// <param name="variable">The value of an environment variable; left out, that of this process.</param>
    /// <exception cref="ArgumentException">A value could be taken for something else.</exception>
    public FilledCommand For(IReadOnlyDictionary<string, string> values, Func<string, string?>? variable = null)
    {
        variable ??= Environment.GetEnvironmentVariable;
        Part Resolve(Part part) => part.IsVariable && variable(part.Text) is null && LeavesToShell(part.Text)
            ? new($"${{{part.Text}}}", IsVariable: false)
            : part;
        var resolved = _words.ConvertAll(word => word.ConvertAll(Resolve));
        var words = resolved.Select(word => Join(word, literal => Fill(literal, values), name => variable(name) ?? ""));
        var shown = resolved.Select(word =>
            Join(word, literal => ShellText.Quoted(Fill(literal, values)), name => $"\"${{{name}}}\""));

        // A shell that the command starts may expand variables, too, and print them.
        var secrets = AnyVariable.Matches(Text).Select(match => match.Groups[1].Value).Distinct()
            .ToDictionary(name => name, name => variable(name) ?? "");
        return new([.. words], string.Join(' ', shown), secrets);
    }

    private static CommandTemplate? Read(string text, Func<string, string> objectionTo, out string objection)
    {
        var words = Split(text);
        objection = words switch
        {
            null => "a quote is not closed",
            [] => "there is no command",
            [var program, ..] when program.Exists(part => part.IsVariable && !VariableReferences.IsOwn(part.Text)) =>
                "the program itself can't be a variable",
            [var program, ..] => objectionTo(program[0].Text),
        };
        return objection.Length == 0 ? new(text, words!) : null;
    }

    private static string Join(List<Part> word, Func<string, string> literal, Func<string, string> variable) =>
        string.Concat(word.Select(part => part.IsVariable ? variable(part.Text) : literal(part.Text)));

    private static string Fill(string literal, IReadOnlyDictionary<string, string> values) => Place.Replace(literal, match =>
        values[match.Groups[1].Value] is var value && IsSafe(value) ? value
            : throw new ArgumentException($"{SafeText.Line(value)} can't stand in a command: only letters, digits, ., _ and - can, with a letter or digit in front"));

    /// <returns>Null if a quote is not closed.</returns>
    private static List<List<Part>>? Split(string text)
    {
        var words = Word.Matches(text);
        var isAllRead = Word.Replace(text, "").Trim().Length == 0;
        return isAllRead ? [.. words.Select(word => PartsOf(word.Groups["piece"].Captures.Select(piece => piece.Value)))] : null;
    }

    /// <param name="pieces">Of one word: texts in single quotes, in double quotes, and without any.</param>
    private static List<Part> PartsOf(IEnumerable<string> pieces)
    {
        var parts = new List<Part>();
        foreach (var piece in pieces)
        {
            var inner = piece[0] is '\'' or '"' ? piece[1..^1] : piece;

            // The names of the variables come at the odd places.
            var split = piece[0] == '\'' ? [inner] : Variable.Split(inner);
            foreach (var part in split.Select((text, place) => new Part(text, place % 2 == 1)).Where(part => part.Text.Length > 0))
            {
                if (parts is [.., { IsVariable: false } last] && !part.IsVariable)
                {
                    parts[^1] = last with { Text = last.Text + part.Text };
                }
                else
                {
                    parts.Add(part);
                }
            }
        }

        return parts.Count > 0 ? parts : [new("", false)];
    }

    private static Regex Word => field ??= new(
        """(?<piece>'[^']*'|"[^"]*"|(?>[^\s'"]+))+""", RegexOptions.CultureInvariant);

    private static Regex Safe => field ??= new(@"^[A-Za-z0-9][A-Za-z0-9._-]*\z", RegexOptions.CultureInvariant);

    // After a dollar sign, only the known places are places.
    private static Regex Place => field ??= new(
        @"(?:(?<!\$)|(?=\{(?:host|node|id|service)\}))\{([A-Za-z-]+)\}", RegexOptions.CultureInvariant);

    private static Regex Variable => field ??= new(
        @"\$\{(?!(?:host|node|id|service)\})([A-Za-z_][A-Za-z0-9_]*)\}", RegexOptions.CultureInvariant);

    private static Regex AnyVariable => field ??= new(@"\$\{?([A-Za-z_][A-Za-z0-9_]*)", RegexOptions.CultureInvariant);

    private static Regex StartsShell => field ??= new(
        @"ssh\s|sh\s+-\w*c\s|\bsu\s|\bansible\s|\bsalt\s", RegexOptions.CultureInvariant);

    /// <summary>A part of a word: literal text with places, or the name of a variable.</summary>
    private sealed record Part(string Text, bool IsVariable);
}
