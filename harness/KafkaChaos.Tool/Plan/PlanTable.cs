namespace KafkaChaos.Tool;

/// <summary>What each loss does, with one row for the losses that fare alike, and a line for each class of topics.</summary>
internal sealed class PlanTable
{
    // A controller is there where the quorum is; JSON tells it apart.
    private static readonly string[] Columns =
        ["loss of", "quorum", "groups", "topic", "readable", "writable", "lost by kill", "lost by power loss"];

    private readonly Dictionary<string, int>? _footnotes;

    private PlanTable(bool withReasons) => _footnotes = withReasons ? [] : null;

    /// <param name="plan">Whose rows.</param>
    /// <param name="withReasons">Whether each cell has the number of its reason, which stands below the table.</param>
    public static Document Of(Plan plan, bool withReasons)
    {
        var (table, names) = (new PlanTable(withReasons), new LossNames(plan.Rows, plan.Counts));
        var lines =
            from row in plan.Rows
            let cells = row.Cells.Select(cell => withReasons ? $"{cell?.Verdict} {cell?.Reason}" : cell?.Verdict)
            group row by (row.Kind, row.Kind == LossKind.Single ? default : row.Unit, string.Join('\n', cells)) into alike
            from line in table.Lines(alike.First(), names.Or([.. alike]))
            select line;
        return new Document()
            .Table(Columns, lines)
            .List(table._footnotes?.Select(note => new ListItem(note.Key, Phrase.Faint($"[{note.Value}]"))) ?? [])
            .List(withReasons ? plan.Counts.Select(CountOf) : []);
    }

    /// <summary>What the losses of several at once came to, in a sentence.</summary>
    public static string CountOf(PlanCount count)
    {
        var unit = count.Unit.Noun();
        var what = count.Kind == LossKind.Pair ? $"{Plurals.Count(count.Losses)} {Plurals.Noun(count.Losses, "pair")} of {unit}s"
            : $"{Plurals.Count(count.Losses)} losses of a {unit} while another node restarts";
        return $"{what}: {Plurals.Count(count.SaidByParts)} are no worse than their parts and are not shown.";
    }

    private IEnumerable<Phrase[]> Lines(PlanRow row, string name)
    {
        foreach (var (index, topic) in row.Topics.DefaultIfEmpty().Index())
        {
            Phrase[] ofAll = index == 0 ? [name, Show(row.Quorum), Show(row.Groups)] : ["", "", ""];
            yield return
            [
                .. ofAll,
                topic is null ? "" : TopicsOf(topic.Topics),
                Show(topic?.Readable),
                Show(topic?.Writable),
                Show(topic?.LostByKill, bad: Answer.Yes),
                Show(topic?.LostByPowerLoss, bad: Answer.Yes),
            ];
        }
    }

    private Phrase Show(Cell? cell, Answer bad = Answer.No)
    {
        if (cell is null)
        {
            return "";
        }

        _footnotes?.TryAdd(cell.Reason, _footnotes.Count + 1);
        var emphasis = cell.Answer == Answer.Conditional ? Emphasis.Doubtful : cell.Answer == bad ? Emphasis.Bad : Emphasis.Good;
        return new(_footnotes is null ? cell.Verdict : $"{cell.Verdict} [{_footnotes[cell.Reason]}]", emphasis);
    }

    private static string TopicsOf(IReadOnlyList<string> topics) =>
        topics.Count == 1 ? topics[0] : $"{topics[0]} and {Plurals.Count(topics.Count - 1)} more";
}
