using System.Text.RegularExpressions;

namespace KafkaChaos.Model;

/// <summary>Knows the secrets that a service was given, and keeps them out of what a run stores.</summary>
internal sealed class ServiceSecrets
{
    public const string Hidden = "***";

    // Hiding every "1" or "no" would ruin a log.
    private const int MinLength = 4;
    private const int MaxExcerptLength = 200;

    private readonly HashSet<string> _values = [];

    /// <summary>Replaces each <c>${NAME}</c> for which the user has an environment variable.</summary>
    public static string Expand(string text) =>
        Variable.Replace(text, found => UserEnvironment.Variable(found.Groups[1].Value) ?? found.Value);

    public static bool AreIn(string name, string value)
    {
        var secrets = new ServiceSecrets();
        secrets.AddSetting(name, value);
        return secrets._values.Count > 0;
    }

    /// <summary>Takes note of a variable, an argument or a header, if it is a secret or has one in it.</summary>
    public void AddSetting(string name, string value)
    {
        if (SecretName.IsMatch(name) && !bool.TryParse(value, out _) && !InputIds.AreIn(value))
        {
            Add(value);
        }

        foreach (Match embedded in Embedded.Matches(value))
        {
            Add(embedded.Groups["secret"].Value);
        }
    }

    public void AddSettings(IEnumerable<(string Name, string Value)> settings)
    {
        foreach (var (name, value) in settings)
        {
            AddSetting(name, value);
        }
    }

    /// <summary>Takes note of each line, because logs are read line by line.</summary>
    public void Add(string secret) => _values.UnionWith(
        secret.Split('\n', StringSplitOptions.TrimEntries).Where(line =>
            line.Length >= MinLength && !Variable.IsMatch(line)));

    public string Hide(string text) => _values
        .Where(secret => text.Contains(secret, StringComparison.Ordinal))
        .OrderByDescending(secret => secret.Length)
        .Aggregate(text, (rest, secret) => rest.Replace(secret, Hidden, StringComparison.Ordinal));

    /// <summary>The beginning of a text, in one line and without secrets.</summary>
    public string Excerpt(string text)
    {
        var line = SafeText.Line(Hide(text));
        return line.Length > MaxExcerptLength ? $"{line[..MaxExcerptLength]}..." : line;
    }

    private static Regex Variable => field ??= new(@"\$\{([A-Za-z_][A-Za-z0-9_]*)\}");

    private static Regex SecretName => field ??= new(
        "pass|pwd|secret|token|credential|auth|cookie|jaas|private|license|dsn|key$", RegexOptions.IgnoreCase);

    private static Regex Embedded => field ??= new(
        """://[^/:@\s]*:(?<secret>[^/\s]+)@|((pass(word)?|pwd|secret|token|api.?key)(=|"\s?:\s?|: )|key=|bearer )"""
            + """["']?(?<secret>[^"';&\s${][^"';&\s]*)""",
        RegexOptions.IgnoreCase);
}
