using System.Globalization;
using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>A comparison for a person: what got worse, what is compared, and every figure.</summary>
internal static class ComparisonDocument
{
    private const int DotsWidth = 140;

    public static Document Of(Comparison comparison)
    {
        var answer = $"{ComparisonWords.Verdict(comparison)}: {ComparisonWords.Sentence(comparison)}";
        var titles = comparison.Groups.SelectMany((group, place) => place == 0 ? [group.Label] : new[] { group.Label, "change" });
        ListItem[] facts =
        [
            .. ComparisonWords.Worse(comparison).Select(text => new ListItem(text, new("worse", Emphasis.Bad))),
            .. ComparisonWords.Sides(comparison).Select(side => new ListItem(side.Text, Phrase.Faint(side.Label))),
            .. ComparisonWords.Differences(comparison).Select(text => new ListItem(text, Phrase.Faint("differs"))),
        ];
        return new Document()
            .Heading(Phrase.Of(answer, comparison.Verdict))
            .List(facts)
            .Table(["figure", .. titles], comparison.Rows.Select(Row))
            .Paragraph(ComparisonWords.Notes(comparison), Emphasis.Faint)
            .List(comparison.Groups.SelectMany(group => group.Runs, Run));
    }

    private static ListItem Run(RunGroup group, ComparedRun run)
    {
        var verdict = $"{Html.Class(run.Verdict)}{(run.HasExpectedDamage ? VerdictWords.WithDamage : "")}";
        return new($"{run.Name} ({verdict}): {run.Sentence}", Phrase.Faint(group.Label));
    }

    private static Phrase[] Row(ComparedRow row) =>
    [
        new Phrase(row.Name) { Picture = Dots(row) },
        ComparisonWords.Value(row, row.Cells[0]),
        .. row.Cells.Skip(1).SelectMany(cell => new[] { new(ComparisonWords.Value(row, cell)), Change(row, cell) }),
    ];

    private static Phrase Change(ComparedRow row, ComparedCell cell) => cell.Trend switch
    {
        Trend.Worse => new($"{ComparisonWords.Change(row, cell)} worse", Emphasis.Bad),
        Trend.Better => new($"{ComparisonWords.Change(row, cell)} better", Emphasis.Good),
        _ => new(ComparisonWords.Change(row, cell)),
    };

    // Repetitions show as what they are: a cloud that the other side's lies in, or not.
    private static string Dots(ComparedRow row)
    {
        var most = row.Cells.SelectMany(cell => cell.Values).Where(double.IsFinite).DefaultIfEmpty().Max();
        var dots =
            from cell in row.Cells.Index()
            from value in cell.Item.Values.Where(double.IsFinite)
            let x = 6 + (most > 0 ? value / most * (DotsWidth - 12) : 0)
            let side = cell.Index == 0 ? "cy=\"6\"" : "cy=\"14\" class=\"now\""
            select string.Create(CultureInfo.InvariantCulture, $"""<circle cx="{x:0.#}" {side} r="3.5"/>""");
        var axis = $"""<line x1="0" y1="10" x2="{DotsWidth}" y2="10"/>""";
        return $"""<svg class="dots" viewBox="0 0 {DotsWidth} 20" aria-hidden="true">{axis}{string.Concat(dots)}</svg>""";
    }
}
