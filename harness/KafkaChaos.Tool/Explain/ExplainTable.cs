using KafkaChaos.Checking;

namespace KafkaChaos.Tool.Explain;

/// <summary>The runs of <c>explain</c> side by side. It has a column for the loss, for writing, and for other damage.</summary>
internal sealed class ExplainTable
{
    private readonly List<RunDamage> _all;
    private readonly List<SymptomKind> _columns;

    public ExplainTable(ExplainResult result)
    {
        _all = [.. result.Runs.Select(run => run.Damage).OfType<RunDamage>()];
        var first = _all[0];
        var damaged = _all.SelectMany(damage => damage.Symptoms()).Select(symptom => symptom.Kind);
        SymptomKind[] usual = first.Stalls.ContainsKey(SymptomKind.Writing) ? [SymptomKind.Loss, SymptomKind.Writing] : [];
        _columns = [.. usual.Union(damaged).Order()];
    }

    public IEnumerable<string> Titles => _columns.Select(kind => kind switch
    {
        SymptomKind.Loss => "lost",
        SymptomKind.Writing => "writing stopped",
        SymptomKind.Reading => "reading stopped",
        SymptomKind.Committing => "commits stopped",
        SymptomKind.Service => "inputs stalled",
        SymptomKind.Quorum => "quorum stopped",
        _ => "failed checks",
    });

    public IEnumerable<Phrase> Cells(ControlRun run) =>
        _columns.Select(kind => run.Damage is { } damage ? Cell(kind, damage) : new(""));

    private Phrase Cell(SymptomKind kind, RunDamage damage)
    {
        if (kind == SymptomKind.Check)
        {
            return damage.FailedChecks is [_, ..] failed ? new(string.Join(", ", failed), Emphasis.Bad) : new("none");
        }

        if (kind == SymptomKind.Loss)
        {
            var most = Math.Max(1, _all.Max(other => other.Lost) ?? 0);
            return damage.Lost is { } lost ? Figure(Plurals.Count(lost), lost > 0, (double)lost / most) : new("unknown");
        }

        var longest = _all.Max(other => other.Stalls.GetValueOrDefault(kind)?.Length.Ticks ?? 0);
        return damage.Stalls.GetValueOrDefault(kind) is { } stall
            ? Figure(Durations.Seconds(stall.Length), stall.IsDamage, (double)stall.Length.Ticks / Math.Max(1, longest))
            : new("not measured");
    }

    private static Phrase Figure(string text, bool isDamage, double share) =>
        new(text, isDamage ? Emphasis.Bad : Emphasis.Plain) { Picture = Html.Bar(share) };
}
