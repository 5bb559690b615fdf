namespace KafkaChaos.Tool;

/// <summary>Prints what <c>plan</c> and <c>advise</c> answer.</summary>
internal static class PlanOutput
{
    // Sentences are easier to read in short lines, and the table of losses fits into them.
    private const int Widest = 100;

    /// <param name="document">For a person.</param>
    /// <param name="json">For a program.</param>
    /// <param name="format">Chooses between them.</param>
    /// <param name="isVerbose">Whether a terminal shows the details.</param>
    public static void Write<T>(Document document, T json, ReportFormat format, bool isVerbose)
    {
        if (format == ReportFormat.Table)
        {
            TerminalRenderer.Write(StandardOutput.Searchable(Widest), document, isVerbose);
        }
        else
        {
            Console.Out.Write(format == ReportFormat.Json ? FormattedReport.JsonOf(json) + "\n" : MarkdownRenderer.Of(document));
        }
    }
}
