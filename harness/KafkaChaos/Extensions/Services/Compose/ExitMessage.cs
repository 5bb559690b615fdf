using System.Text.RegularExpressions;

namespace KafkaChaos.Extensions.Services;

/// <summary>Finds the line of a log that says why a process ended. Many runtimes print a trailer after it.</summary>
internal static class ExitMessage
{
    /// <summary>How many lines to look at. A Java stack trace can be this long.</summary>
    public const int TailLines = 200;

    /// <summary>An error from longer ago is not why the process ended.</summary>
    public static TimeSpan Recently { get; } = TimeSpan.FromSeconds(5);

    /// <returns>The last error, which in a chain of exceptions is the root cause; null without one.</returns>
    public static string? ErrorIn(IEnumerable<string> lines) => Messages(lines).LastOrDefault(line => Error.IsMatch(line));

    public static string? LastIn(IEnumerable<string> lines) => Messages(lines).LastOrDefault();

    // Stack frames are indented, except Go's, which are a call without any other word.
    private static IEnumerable<string> Messages(IEnumerable<string> lines) =>
        lines.Where(line => line.Any(char.IsLetter) && !char.IsWhiteSpace(line[0]) && !GoFrame.IsMatch(line));

    private static Regex Error => field ??= new(@"(error|exception|\bfatal|\bpanic(ked)?)\b", RegexOptions.IgnoreCase);

    private static Regex GoFrame => field ??= new(@"^(panic|[\w./-]+\.[\w.()*]+)\(.*\)\z");
}
