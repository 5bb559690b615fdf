using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>Finds the name that a renamed or mistyped metric probably has now.</summary>
internal static class MetricNames
{
    // Shorter words, such as "count", end many names.
    private const int FewestLetters = 8;

    /// <summary>Null where none is near.</summary>
    /// <param name="given">A name that nothing makes.</param>
    /// <param name="names">Those that exist.</param>
    public static string? Near(string given, IReadOnlyCollection<string> names)
    {
        var words = given.Split('_', StringSplitOptions.RemoveEmptyEntries);

        // Exporters differ in how they begin a name, and agree on how it ends.
        return Enumerable.Range(0, words.Length)
            .Select(first => Letters(string.Concat(words.Skip(first))))
            .TakeWhile(letters => letters.Length >= FewestLetters)
            .Select(letters => names.Where(name => Letters(name).Contains(letters, StringComparison.Ordinal)).MinBy(name => (name.Length, name)))
            .FirstOrDefault(found => found is not null) ?? NearMiss.Of(given, [.. names]);
    }

    private static string Letters(string name) => name.Replace("_", "", StringComparison.Ordinal).ToLowerInvariant();
}
