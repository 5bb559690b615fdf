namespace KafkaChaos.Tool;

/// <summary>Prints what <c>plan</c> and <c>advise</c> answer.</summary>
internal static class PlanOutput
{
    // Sentences are easier to read in short lines, and the table of losses fits into them.
    private const int Widest = 100;

    // In a log or a pipe, a sentence stays on one line, where a search finds it.
    private const int Unwrapped = 100_000;

    /// <param name="document">For a person.</param>
    /// <param name="json">For a program.</param>
    /// <param name="format">Chooses between them.</param>
    /// <param name="isVerbose">Whether a terminal shows the details.</param>
    public static void Write<T>(Document document, T json, ReportFormat format, bool isVerbose)
    {
        var console = StandardOutput.Console(Widest);
        if (!console.Profile.Out.IsTerminal)
        {
            console.Profile.Width = Unwrapped;
        }

        if (format == ReportFormat.Table)
        {
            TerminalRenderer.Write(console, document, isVerbose);
        }
        else
        {
            Console.Out.Write(format == ReportFormat.Json ? FormattedReport.JsonOf(json) + "\n" : MarkdownRenderer.Of(document));
        }
    }
}
