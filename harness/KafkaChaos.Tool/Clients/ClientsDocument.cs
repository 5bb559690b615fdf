namespace KafkaChaos.Tool;

/// <summary>A comparison of clients for a person: what to set, and a row for each producer.</summary>
internal static class ClientsDocument
{
    private const string Method = "A stall is the longest time without an acknowledgement from a partition. "
        + "On the page, its gray part is the cluster's failover, and the rest is the client's own wait. "
        + "A change is recommended only if it did better in this run, and no damage.";

    /// <param name="table">What is shown.</param>
    /// <param name="page">The path of <c>clients.html</c>.</param>
    public static Document Of(ClientTable table, string page)
    {
        var longest = table.Libraries.SelectMany(library => library.Rows).Max(row => row.Tally.Pause);
        var link = table.Report is { } report ? Path.GetRelativePath(Path.GetDirectoryName(page)!, report) : null;
        var details = new Document()
            .Table(["Producer", "Other partitions stalled", "Reordered"], table.Libraries.SelectMany(library => library.Rows, More))
            .List(table.Libraries.Select(library => new ListItem(library.Consumer, library.Software)))
            .Paragraph(Method, new Phrase($"The run: {Html.Class(table.Verdict)}.", Link: link));
        return new Document()
            .Heading(table.Headline)
            .Paragraph(table.Caveats)
            .Table(
                ["Producer", "Stalled", "Failed", "Lost", "Twice", "Remark"],
                table.Libraries.SelectMany(library => library.Rows, (library, row) => Row(library, row, longest)))
            .List(table.Libraries.Select(Advice))
            .Details("the consumers and the other partitions", details)
            .File("Report", page);
    }

    private static ListItem Advice(LibraryRows library)
    {
        var body = new Document()
            .Code(library.Lines?.Split('\n') ?? [])
            .Paragraph(library.Delivery is null ? library.Consumer : null);
        return new($"{library.Software}: {(library.Lines is null ? library.NoAdvice : "Set this:")}", Body: body);
    }

    private static Phrase[] Row(LibraryRows library, ClientRow row, TimeSpan longest)
    {
        var (tally, emphasis) = (row.Tally, row.IsRecommended ? Emphasis.Good : Emphasis.Plain);
        var failover = tally.Shares?.Failover ?? TimeSpan.Zero;
        long[] counts = [tally.Failed, tally.Lost, tally.Duplicated];
        return
        [
            new(row.IsChange ? $"with {row.Settings}" : $"{library.Software}, {row.Settings}", emphasis),
            new(row.Pause, emphasis) { Picture = Html.Bar(tally.Pause / longest, failover / longest) },
            .. counts.Select(count => new Phrase(Plurals.Count(count))),
            new(row.Remark, emphasis),
        ];
    }

    private static Phrase[] More(LibraryRows library, ClientRow row) =>
        [$"{library.Software}, {row.Settings}", ClientTable.Seconds(row.Tally.OtherPause), Plurals.Count(row.Tally.Reordered)];
}
