using Spectre.Console;

namespace KafkaChaos.Tool;

/// <summary>The plan of an upgrade for a person, a program or a page.</summary>
internal static class UpgradeReport
{
    // As wide as a plan.
    private const int Widest = 100;

    /// <summary>On standard output.</summary>
    /// <param name="plan">As made.</param>
    /// <param name="format">For whom.</param>
    /// <param name="reasons">Whether a person gets all details and sources. JSON and Markdown always have them.</param>
    public static void Write(UpgradePlan plan, ReportFormat format, bool reasons) => Write(StandardOutput.Console(Widest), plan, format, reasons);

    public static void Write(IAnsiConsole console, UpgradePlan plan, ReportFormat format, bool reasons) =>
        FormattedReport.Write(console, plan, format, MarkdownOf, () => DocumentOf(plan, reasons));

    private static string MarkdownOf(UpgradePlan plan)
    {
        var vendor = plan.Platform == UpgradePlatform.Kafka.Name ? "" : $" on {plan.Platform}";
        var title = new Document().Heading($"Upgrade of {plan.Name} {plan.Way}{vendor}");
        return MarkdownRenderer.Of(title.Append(DocumentOf(plan, isVerbose: true)));
    }

    private static Document DocumentOf(UpgradePlan plan, bool isVerbose)
    {
        var decides = plan.Obstacles.Where(obstacle => isVerbose || !obstacle.IsDetail)
            .ToLookup(obstacle => obstacle.Urgency is UpgradeUrgency.MustChange or UpgradeUrgency.Unknown);
        var document = new Document().Paragraph(plan.Answer).Append(ObstaclesOf(decides[true], isVerbose));
        if (plan.Stages.Count == 0)
        {
            return document;
        }

        // A runbook has the titles itself.
        var showsRunbook = isVerbose && plan.HasRunbook;
        document.Append(showsRunbook ? null : StagesOf(plan, isVerbose)).Append(ObstaclesOf(decides[false], isVerbose));
        if (!isVerbose)
        {
            return document.Paragraph(Phrase.Faint(plan.HasRunbook
                ? "--verbose and --format markdown add the runbook, and more to check. Follow that, not these titles."
                : "--verbose adds rollbacks, new defaults, more to check, and sources."));
        }

        return document
            .Append(BugsOf("Known bugs that this upgrade fixes", plan.FixedBugs))
            .Append(BugsOf("Known bugs that stay", plan.RemainingBugs))
            .Append(showsRunbook ? UpgradeRunbook.DocumentOf(plan.Setup, plan.Stages) : null);
    }

    private static Document StagesOf(UpgradePlan plan, bool isVerbose) => new Document().Heading("Stages", level: 2).List(
        from stage in plan.Stages.Index()
        let rollback = new Document().Paragraph(isVerbose ? $"Rollback: {stage.Item.Back ?? "none"}" : "")
        from item in stage.Item.TakesAway.Select(loss => new ListItem(loss, new("!", Emphasis.Doubtful)))
            .Append(new(stage.Item.Do, $"{stage.Index + 1}", rollback))
        select item);

    private static Document BugsOf(string title, IReadOnlyList<FixedBug> bugs) => new Document()
        .Heading(bugs.Count == 0 ? "" : $"{title}, and the commands that show them", level: 2)
        .List(bugs.Select(bug => new ListItem($"{bug.Id}: {bug.What} {bug.Fix}", Body: new Document().Code(bug.Command))));

    private static Document ObstaclesOf(IEnumerable<UpgradeObstacle> all, bool isVerbose) => all
        .OrderBy(obstacle => (obstacle.Urgency, obstacle.IsKnownBug))
        .GroupBy(TitleOf, obstacle => SentencesOf(obstacle, isVerbose))
        .Aggregate(new Document(), (document, alike) => document.Heading(alike.Key, level: 2).List(alike));

    private static string TitleOf(UpgradeObstacle obstacle) => obstacle switch
    {
        { Urgency: UpgradeUrgency.MustChange } => "In the way",
        { Urgency: UpgradeUrgency.Unknown } => "Unknown",
        { IsKnownBug: true } => "Known bugs on this route",
        { Urgency: UpgradeUrgency.Changes } => "Different afterwards",
        _ => "To check, because the file doesn't tell",
    };

    private static string SentencesOf(UpgradeObstacle obstacle, bool reasons)
    {
        var place = obstacle.Place is null ? "" : $"{obstacle.Place}: ";
        return $"{place}{obstacle.What} {obstacle.Do}{(reasons ? $" ({obstacle.Source})" : "")}";
    }
}
