using System.Text.Json;
using KafkaChaos.Histories;
using Spectre.Console;

namespace KafkaChaos.Reports;

/// <summary>What a plan answers, for a person, a program or a page.</summary>
internal static class FormattedReport
{
    private static JsonSerializerOptions Options { get; } = new(HistoryFormat.Options) { WriteIndented = true, NewLine = "\n" };

    public static string JsonOf<T>(T answer) => JsonSerializer.Serialize(answer, Options);

    /// <param name="console">Where.</param>
    /// <param name="answer">For a program.</param>
    /// <param name="format">For whom.</param>
    /// <param name="markdown">Makes the page.</param>
    /// <param name="document">Makes it for a terminal.</param>
    public static void Write<T>(IAnsiConsole console, T answer, ReportFormat format, Func<T, string> markdown, Func<Document> document)
    {
        if (format == ReportFormat.Table)
        {
            TerminalRenderer.Write(console, document());
            return;
        }

        StandardOutput.Line(console, format == ReportFormat.Json ? JsonOf(answer) : markdown(answer).TrimEnd());
    }
}
