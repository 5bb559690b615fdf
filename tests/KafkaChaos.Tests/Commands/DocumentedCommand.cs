using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaChaos.Tests.Commands;

/// <summary>A command line that README or docs show, in a block of bash, of a console or of no language.</summary>
/// <param name="Page">Relative to the checkout.</param>
/// <param name="Line">From 1.</param>
/// <param name="Text">As a reader copies it. It starts the tool, or prepares a folder for that.</param>
/// <param name="Code">The exit code that the output below it names; 0 where it names none.</param>
internal sealed partial record DocumentedCommand(string Page, int Line, string Text, int Code)
{
    private static readonly string[] Languages = ["", "bash", "console", "sh", "shell"];

    public string[] Words => Text.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>The project's tests themselves.</summary>
    public bool IsTest => Words is [_, "test", ..];

    /// <summary>Whether it starts containers, or reads the run that an earlier command of its page left.</summary>
    public bool NeedsContainers => !Words.Contains("--help") && Words
        is [_, "run" or "explain" or "explore" or "doctor" or "clean" or "bench" or "show" or "open", ..];

    /// <summary>Of every page, in its order.</summary>
    public static IReadOnlyList<DocumentedCommand> Below(string checkout) =>
    [
        .. Directory.EnumerateFiles(Path.Combine(checkout, "docs"), "*.md", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal)
            .Prepend(Path.Combine(checkout, "README.md"))
            .SelectMany(page => On(Path.GetRelativePath(checkout, page), File.ReadAllLines(page))),
    ];

    public static IEnumerable<DocumentedCommand> On(string page, IReadOnlyList<string> lines)
    {
        DocumentedCommand? last = null;
        string? language = null;
        for (var at = 0; at < lines.Count; at++)
        {
            var line = lines[at];
            if (line.TrimStart().StartsWith("```", StringComparison.Ordinal))
            {
                language = language is null ? line.Trim().TrimStart('`') : null;
            }
            else if (language is not null && Languages.Contains(language) && Command().Match(line) is { Success: true } command)
            {
                if (last is not null)
                {
                    yield return last;
                }

                last = command.Groups["text"].Value is var text && Placeholder().IsMatch(text) ? null : new DocumentedCommand(page, at + 1, text, 0);
            }
            else if (language is not null && last is not null && ExitCode().Match(line) is { Success: true } code)
            {
                last = last with { Code = int.Parse(code.Groups[1].Value, CultureInfo.InvariantCulture) };
            }
        }

        if (last is not null)
        {
            yield return last;
        }
    }

    public override string ToString() => $"{Page}:{Line}: {Text}";

    // A comment begins with # behind a space.
    [GeneratedRegex(
        @"^\s*(\$ )?(?<text>((\.|~/kafkachaos)/kafkachaos|cp|cd|git init)( .*?)?)(\s+#.*)?\s*$",
        RegexOptions.ExplicitCapture)]
    private static partial Regex Command();

    // Such a line shows what can be typed, and is none that is. up needs its reader's tests, or Ctrl-C.
    [GeneratedRegex(@" \[| [A-Z]{3,}\b|^\./kafkachaos up\b")]
    private static partial Regex Placeholder();

    [GeneratedRegex(@"exit code (\d+)")]
    private static partial Regex ExitCode();
}
