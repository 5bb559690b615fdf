namespace KafkaChaos.Tool;

/// <summary>A column of a rehearsal's table, after the times that every such table has.</summary>
/// <param name="Title">In a terminal.</param>
/// <param name="Cell">In a terminal.</param>
internal sealed record RehearsalColumn(string Title, Func<UpgradeRow, string> Cell)
{
    public static RehearsalColumn LostZone { get; } = new("Zone", row => row.LostZone ?? "-") { PageTitle = "lost zone" };

    public static RehearsalColumn Rollback { get; } = new("Rollback", row => row.IsStage ? row.BackVerdict : "-")
    {
        PageTitle = "Rollback once it is done",
        PageCell = row => !row.IsStage ? "-" : row.Back is null ? "None." : $"{row.Back} Worked here: {row.BackVerdict}.",
    };

    public string PageTitle { get; private init; } = Title;

    public Func<UpgradeRow, string> PageCell { get; private init; } = Cell;
}
