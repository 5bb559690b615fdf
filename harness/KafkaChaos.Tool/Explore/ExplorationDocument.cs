using KafkaChaos.Checking;

namespace KafkaChaos.Tool.Explore;

/// <summary>What random scenarios showed, for a person: the smallest scenario of each find first.</summary>
internal static class ExplorationDocument
{
    /// <param name="summary">What is shown.</param>
    /// <param name="folder">Where its page will be, for the links.</param>
    public static Document Of(ExplorationSummary summary, string folder)
    {
        var gaps =
            from gap in summary.Gaps
            let report = RunFiles.In(gap.Folder ?? folder).Report
            select new ListItem(new(gap.Told, Link: Path.GetRelativePath(folder, report)), Body: new Document().File("Run", gap.Folder));
        var tried =
            from row in summary.Rows
            select (Phrase[])[row.Fault, .. row.Tried.Select(targets => $"{targets} of {row.Targets} targets")];
        return new Document()
            .Heading(summary.Headline)
            .List(summary.Finds.Select(find => Find(find, folder)))
            .Paragraph(summary.Explained)
            .Heading(summary.Gaps.Count > 0 ? "Gaps of KafkaChaos, which say nothing against the cluster" : "", level: 2)
            .List(gaps)
            .Details("what was tried", new Document().Table(["Tried while the cluster was", .. summary.Moments], tried));
    }

    private static ListItem Find(ExploredFind find, string folder)
    {
        var link = find.Report is { } report ? Path.GetRelativePath(folder, report) : null;
        var body = new Document()
            .Paragraph(new Phrase($"{find.Often}: {find.File}", Link: link))
            .Details("the smallest scenario", new Document().Code(find.Scenario.TrimEnd().Split('\n')));
        return new(new(find.Told, Emphasis.Strong), Body: body);
    }
}
