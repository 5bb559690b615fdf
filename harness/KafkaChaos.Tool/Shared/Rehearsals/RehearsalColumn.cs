namespace KafkaChaos.Tool;

/// <summary>A column of a rehearsal's table, after the times that every such table has.</summary>
/// <param name="Title">In a terminal.</param>
/// <param name="Cell">In a terminal.</param>
internal sealed record RehearsalColumn(string Title, Func<UpgradeRow, string> Cell)
{
    public static RehearsalColumn LostZone { get; } = new("Zone", row => row.LostZone ?? "-") { PageTitle = "Lost zone" };

    public static RehearsalColumn Rollback { get; } = new("Rollback", row => row.IsStage ? row.BackVerdict : "-")
    {
        PageTitle = "Rollback once it is done",
        PageCell = row => !row.IsStage ? "-" : row.Back is null ? "None." : $"{row.Back} {HowRollbackWent(row)}",
    };

    public string PageTitle { get; private init; } = Title;

    public Func<UpgradeRow, string> PageCell { get; private init; } = Cell;

    private static string HowRollbackWent(UpgradeRow row) => row.BackOutcome switch
    {
        BatchOutcome.Passed => "It worked here.",
        null or BatchOutcome.Skipped or BatchOutcome.NotRun => "Not tried.",
        { } outcome => $"Its run {BatchOutcomes.Told(outcome, 1)}.",
    };
}
