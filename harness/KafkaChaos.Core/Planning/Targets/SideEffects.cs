using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>Finds the single losses that do harm after a change which they don't do today.</summary>
internal sealed class SideEffects(Topology today, TargetQuestion question)
{
    private List<PlanRow> Today => field ??= LossesAfter(Change.None);

    /// <returns>Their names; null if there are none.</returns>
    public string? Of(Change change)
    {
        var names = today.Nodes.Select(node => node.Name).ToHashSet();
        var rows = LossesAfter(change);
        var worse = rows.FindAll(row => !LossEffect.IsHarmless(row) && row.Nodes.Any(names.Contains) && IsWorse(row));
        return worse.Count == 0 ? null : new LossNames(rows, []).Or(worse);
    }

    // A new site is no worse than the nodes that move there.
    private bool IsWorse(PlanRow row)
    {
        var same = Today.FindAll(old => old.Name == row.Name);
        var known = same.Count > 0 ? same : Today.Where(old => old.Nodes.All(row.Nodes.Contains));
        return HarmsOf(row).Except(known.SelectMany(HarmsOf)).Any();
    }

    private List<PlanRow> LossesAfter(Change change)
    {
        var layout = change.Apply(today);
        return Plans.SingleLosses(layout, new LossTable(layout, question.AcksAfter(change)));
    }

    private static IEnumerable<string> HarmsOf(PlanRow row) =>
    [
        .. row.Quorum is { Answer: not Answer.Yes } ? ["quorum"] : Array.Empty<string>(),
        .. row.Groups is { Answer: not Answer.Yes } ? ["groups"] : Array.Empty<string>(),
        .. from cells in row.Topics
           where LossEffect.Access(cells) is not null
           from topic in cells.Topics
           select $"{topic} stops",
        .. from cells in row.Topics
           where cells.LostByPowerLoss.Answer != Answer.No
           from topic in cells.Topics
           select $"{topic} loses records",
    ];
}
