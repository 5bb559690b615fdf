namespace KafkaChaos.Tool;

/// <summary>Which layout of a spread to have, and the way there from the team's own.</summary>
/// <param name="Columns">All layouts, also those that were not run; at least one.</param>
internal sealed record SpreadChoice(IReadOnlyList<SpreadColumn> Columns)
{
    /// <summary>What the others are compared with: the team's first own layout, or else the first.</summary>
    public SpreadColumn Own => Columns.FirstOrDefault(column => !column.IsBuiltIn) ?? Columns[0];

    /// <summary>The smallest that both its runs and its plan show to be safe; null if none is.</summary>
    /// <remarks>A team whose own layout is safe gains nothing from a move, so that one comes first.</remarks>
    public SpreadColumn? Recommended => Own.Result == SpreadResult.KeptWriting ? Own
        : IsPromising(Own) ? null
        : Smallest(column => column.Result == SpreadResult.KeptWriting);

    /// <summary>The same among those that are safe by their plan, and that no run has proved or refuted.</summary>
    public SpreadColumn? Promising => IsPromising(Own) ? Own : Smallest(IsPromising);

    /// <summary>Whether further runs may still find a layout to recommend, while none is known yet.</summary>
    public bool IsOpen => Recommended is null && Promising is not null;

    /// <summary>The command that leads on from the team's own layout, and what it does; null if there is no need.</summary>
    public (string Purpose, string Command)? NextStep
    {
        get
        {
            var own = ShellText.Quoted(Own.Argument);
            return Recommended switch
            {
                null when IsOpen => null,
                { } best when best == Own => null,
                { } best when CanMoveTo(best) =>
                    ("rehearses the move", $"{ToolName.Here} run move --topology {own} --move-to {ShellText.Quoted(best.Argument)}"),
                _ => ("says what to change", $"{ToolName.Here} plan {own}"),
            };
        }
    }

    private static bool IsPromising(SpreadColumn column) => column is { Result: SpreadResult.NotProved, MayLose: false, MayStop: false };

    // A built-in layout has neither the team's zones nor its topics.
    private bool CanMoveTo(SpreadColumn wanted) =>
        wanted.IsBuiltIn == Own.IsBuiltIn && !MoveObjections.Of(new(Own.Topology, wanted.Topology)).Any();

    private SpreadColumn? Smallest(Func<SpreadColumn, bool> isFit) => Columns.Where(isFit)
        .MinBy(column => (column.Servers, column.SiteCount, column.Zones.Count, column.Traffic?.Total));
}
