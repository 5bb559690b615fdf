using System.Buffers;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace KafkaChaos.Model;

/// <summary>What <see cref="KnownSecrets"/> knows, also for another process.</summary>
internal sealed record SecretList
{
    /// <summary>Texts that are hidden wherever they stand, each with the setting, variable or key that has it.</summary>
    public Dictionary<string, string> Spellings { get; init; } = [];

    /// <summary>Short, ordinary secrets as <c>NAME=VALUE</c>, which are hidden only behind that name.</summary>
    public HashSet<string> Assignments { get; init; } = [];

    /// <summary>The words of commands, variables and templates, which are hidden where a message quotes a program.</summary>
    public HashSet<string> Words { get; init; } = [];

    /// <summary>These stay as they are, even if a secret is the same or a part of one.</summary>
    public HashSet<string> Names { get; init; } = [];

    public void Add(SecretList more)
    {
        foreach (var (spelling, name) in more.Spellings)
        {
            Spellings.TryAdd(spelling, name);
        }

        Assignments.UnionWith(more.Assignments);
        Words.UnionWith(more.Words);
        Names.UnionWith(more.Names);
    }
}

/// <summary>The secrets that the programs of a run may print. Our own texts have only what is <see cref="Harmless"/>.</summary>
internal sealed class KnownSecrets
{
    private const int MaxExcerptLength = 200;

    private readonly Lock _lock = new();
    private readonly SecretList _known = new();
    private Search? _search;

    public bool IsEmpty => _known.Spellings.Count + _known.Assignments.Count == 0;

    /// <summary>Hides the secrets that a text shows by its own form.</summary>
    public static string HideOwn(string text) => SecretPatterns.Replace(text, _ => Harmless.Hidden);

    public SecretList Content => Current.Known;

    private Search Current
    {
        get
        {
            lock (_lock)
            {
                return _search ??= new(_known);
            }
        }
    }

    /// <summary>Takes note of a setting, a variable or a header, if it is a secret or has one in it.</summary>
    public void AddVariable(string name, string value)
    {
        if (SecretPatterns.IsSecretVariable(name, value))
        {
            Add(name, value);
        }

        AddText(name, value);
    }

    public void AddVariables(IEnumerable<(string Name, string Value)> variables)
    {
        foreach (var (name, value) in variables)
        {
            AddVariable(name, value);
        }
    }

    /// <summary>Takes note of the secrets in a command, a URL or a template.</summary>
    public void AddText(string name, string text)
    {
        foreach (var secret in SecretPatterns.In(text))
        {
            Add(name, secret.Value);
        }
    }

    /// <summary>Takes note of a secret, and of the name behind which it is hidden even if it is ordinary.</summary>
    public void Add(string name, string value)
    {
        // A cut may have left half of a character, which no encoder takes.
        value = Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(value));
        var spellings = SpellingsOf(value).Distinct().Where(spelling => !SecretPatterns.IsOrdinary(spelling));
        Add(new SecretList
        {
            Spellings = spellings.ToDictionary(text => text, _ => name),
            Assignments = [$"{name}={value}"],
            Words = [value],
        });
    }

    public void Add(SecretList more)
    {
        lock (_lock)
        {
            _known.Add(more);
            _search = null;
        }
    }

    /// <inheritdoc cref="SecretList.Words"/>
    public void AddWords(string text) => Add(new SecretList { Words = [.. Word.Matches(text).Select(word => word.Value)] });

    /// <inheritdoc cref="SecretList.Names"/>
    public void Keep(IEnumerable<string> names) => Add(new SecretList { Names = [.. names] });

    /// <summary>Hides what is known. That is enough for a text in which we may have quoted a program.</summary>
    public string Hide(string text) => Replace(text, (_, _) => Harmless.Hidden);

    /// <summary>The same of a setting's value.</summary>
    public string Hide(string name, string value) => IsAssigned(name, value) ? Harmless.Hidden : Hide(value);

    /// <summary>Also hides the secrets that a program's line shows by its form.</summary>
    public string HideInLog(string line) =>
        SecretPatterns.Replace(Hide(line), _ => Harmless.Hidden, Current.HasAssignedName(line) ? IsAssigned : null);

    /// <summary>Also hides the words that a program has from us, because a message of ours will quote its line.</summary>
    public string HideInQuote(string line)
    {
        var known = Content;
        return Word.Replace(HideInLog(line), word =>
            known.Words.Contains(word.Value) && !known.Names.Contains(word.Value) ? Harmless.Hidden : word.Value);
    }

    /// <summary>The beginning of a program's text, in one line and without secrets.</summary>
    public string Excerpt(string text)
    {
        // Half of a secret would not be found, so the cut comes last.
        var line = SafeText.Line(HideInQuote(text));
        return line.Length > MaxExcerptLength ? $"{line[..MaxExcerptLength]}..." : line;
    }

    /// <param name="text">May have secrets that are known.</param>
    /// <param name="replacement">Gets the name of what has a secret, and the secret.</param>
    public string Replace(string text, Func<string, string, string> replacement) =>
        IsEmpty ? text : Current.Replace(text, replacement);

    private bool IsAssigned(string name, string value) => Content.Assignments.Contains($"{name}={value}");

    // Logs are read line by line, and programs escape what they print.
    private static string[] SpellingsOf(string value) =>
    [
        value,
        .. value.Split('\n', StringSplitOptions.TrimEntries),
        JavaProperties.Escape(value),
        JsonEncodedText.Encode(value).Value,
        InJson(value),
        string.Concat(InJson(value).Select(letter => char.IsAscii(letter) ? $"{letter}" : $"\\u{(int)letter:x4}")),
        value.Replace("'", @"'\''", StringComparison.Ordinal),
        Uri.EscapeDataString(value),
        Uri.UnescapeDataString(value),
    ];

    private static string InJson(string value) => JsonEncodedText.Encode(value, JavaScriptEncoder.UnsafeRelaxedJsonEscaping).Value;

    // A port or a count is too short for a word.
    private static Regex Word => field ??= new(@"(?!\d{1,5}\b)\b\w{4,}");

    /// <summary>Finds the secrets in one pass. Of those that begin at one place, the longest secret or name wins.</summary>
    private sealed class Search
    {
        private readonly SearchValues<string> _secrets;
        private readonly SearchValues<string> _assigned;
        private readonly HashSet<string> _texts;

        public Search(SecretList known)
        {
            Known.Add(known);
            var secrets = known.Spellings.Keys.Except(known.Names).ToArray();
            _secrets = SearchValues.Create(secrets, StringComparison.Ordinal);
            _assigned = SearchValues.Create([.. known.Assignments.Select(pair => pair.Split('=')[0])], StringComparison.Ordinal);
            _texts = [.. secrets, .. known.Names.Where(name => name.AsSpan().ContainsAny(_secrets))];
        }

        /// <summary>A copy that no thread changes.</summary>
        public SecretList Known { get; } = new();

        // A reference to a variable stays whole, too.
        private Regex Texts => field ??= new(
            string.Join('|', _texts.OrderByDescending(text => text.Length).Select(Regex.Escape).Append(@"\$\{\w+\}")));

        public bool HasAssignedName(string text) => text.AsSpan().ContainsAny(_assigned);

        public string Replace(string text, Func<string, string, string> replacement) => text.AsSpan().ContainsAny(_secrets)
            ? Texts.Replace(text, found => Known.Spellings.TryGetValue(found.Value, out var name) && !Known.Names.Contains(found.Value)
                ? replacement(name, found.Value)
                : found.Value)
            : text;
    }
}
