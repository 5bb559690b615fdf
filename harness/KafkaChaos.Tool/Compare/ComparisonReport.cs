using System.Text.Json;
using System.Text.Json.Serialization;
using KafkaChaos.Histories;
using Spectre.Console;

namespace KafkaChaos.Tool;

/// <summary>The formats of a comparison.</summary>
internal static class ComparisonReport
{
    public const string Table = "table";

    // An outage that didn't end is infinite.
    private static JsonSerializerOptions Options { get; } = new(HistoryFormat.Options) { WriteIndented = true, NewLine = "\n", NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals };

    public static IReadOnlyDictionary<string, Action<IAnsiConsole, Comparison>> Formats { get; } = new Dictionary<string, Action<IAnsiConsole, Comparison>>
    {
        [Table] = (console, comparison) => TerminalRenderer.Write(console, ComparisonDocument.Of(comparison)),
        ["markdown"] = (console, comparison) => console.Profile.Out.Writer.Write(MarkdownRenderer.Of(ComparisonDocument.Of(comparison))),
        ["html"] = (console, comparison) => console.Profile.Out.Writer.Write(Page(comparison)),
        ["json"] = (console, comparison) => console.Profile.Out.Writer.Write(JsonSerializer.Serialize(comparison, Options) + "\n"),
    };

    private static string Page(Comparison comparison) =>
        HtmlRenderer.Page(ComparisonDocument.Of(comparison), PageTemplate.Read("compare.css", typeof(ComparisonReport)));
}
