namespace KafkaChaos.Workloads;

/// <summary>Finds the reason for a Java program's exit in its standard error.</summary>
internal static class JavaErrors
{
    private const int MaxLines = 3;
    private const int MaxLineLength = 300;

    // Kafka's tools print the last two at every start without a logging configuration.
    private static readonly string[] NoisePrefixes = ["at ", "... ", "log4j:WARN", "SLF4J"];

    /// <returns>The last messages without stack frames, on one line; null if there are none.</returns>
    public static string? Summarize(string errorOutput)
    {
        var messages = errorOutput.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Where(line => !NoisePrefixes.Any(prefix => line.StartsWith(prefix, StringComparison.Ordinal)))
            .TakeLast(MaxLines)
            .Select(line => line.Length > MaxLineLength ? $"{line[..MaxLineLength]}..." : line)
            .ToList();
        return messages.Count == 0 ? null : string.Join(" | ", messages);
    }
}
