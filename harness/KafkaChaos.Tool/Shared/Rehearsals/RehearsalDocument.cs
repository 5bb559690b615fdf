using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>A rehearsal's one verdict, and a row for each stage. Its page adds what a change ticket needs.</summary>
internal static class RehearsalDocument
{
    /// <summary>With the runs, and the path of the page.</summary>
    public static Document WithRuns(UpgradeTable table, BatchResult runs, string page) =>
        Of(table).Append(new BatchDocument(runs).Entries()).File("Report", page);

    public static Document Of(UpgradeTable table)
    {
        var sentences = table.Headline.Split(". ", 2);
        var answer = sentences.Length > 1 ? $"{sentences[0]}." : sentences[0];
        string[] titles = ["Stage", "Took", "Writes stalled", "with a zone lost", .. table.Columns.Select(column => column.Title)];
        return new Document()
            .Heading(new(answer, table.IsUnsafe ? Emphasis.Bad : table.IsIncomplete ? Emphasis.Doubtful : Emphasis.Plain))
            .Paragraph(sentences.Skip(1))
            .Table(titles, table.Rows.Select(row => CellsOf(row, table.Columns)));
    }

    /// <summary><c>upgrade.html</c> or <c>move.html</c>.</summary>
    /// <param name="table">What is shown.</param>
    /// <param name="folder">Where the page will be, for the links to its runs.</param>
    public static string Page(UpgradeTable table, string folder)
    {
        var page = Of(table)
            .Paragraph([.. table.NotChecked, "Times are this machine's own."], Emphasis.Faint)
            .List(table.Runs.Select(run => ItemOf(run, folder)))
            .List(table.Facts.Select(fact => new ListItem(fact.Text, fact.Label)));
        foreach (var (title, stages) in table.Runbooks)
        {
            page.Heading(title, level: 2).Append(stages);
        }

        return HtmlRenderer.Page(page);
    }

    private static Phrase[] CellsOf(UpgradeRow row, IReadOnlyList<RehearsalColumn> columns)
    {
        string[] cells = [row.Stage, .. row.TimeCells, .. columns.Select(column => column.Cell(row))];
        return [.. cells.Select(cell => new Phrase(cell, cell == UpgradeRow.AbortedWord ? Emphasis.Bad : Emphasis.Plain))];
    }

    private static ListItem ItemOf(UpgradeRun run, string folder)
    {
        var lost = run.Lost is { } records ? $", {Plurals.Count(records, "acknowledged record")} lost" : "";
        var link = run.Report is null ? null : Path.GetRelativePath(folder, run.Report);
        return new(BatchOutcomes.Word(run.Outcome) + lost, new(run.Name, Link: link));
    }
}
