using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>One accident on several layouts, for people who decide where servers are.</summary>
/// <param name="columns">All layouts, also those that were not run.</param>
/// <param name="page">The path of <c>spread.html</c>.</param>
/// <param name="throughput">What the user's producers write, in bytes a second.</param>
internal sealed class SpreadDocument(IReadOnlyList<SpreadColumn> columns, string page, long throughput)
{
    private static readonly string[] Titles =
        ["Layout", "Records lost", "Writing stopped", "Servers", "Between zones", "Sites add to a write"];

    private static readonly string[] SiteTitles = ["Topology", "Site lost", "Records lost", "At risk", "Writing stopped", "Quorum"];

    private static readonly string[] Lessons =
    [
        "Two zones can be one building. Ask which building a zone is in before you count it as a second place.",
        "Records survive if a copy is in another building.",
        "Writing goes on if more than half of the votes and enough copies survive. With two buildings, one of them "
            + "always has half of the votes or more. A vote in a third place changes that.",
    ];

    private readonly SpreadChoice _choice = new(columns);

    private List<SpreadColumn> Measured => [.. columns.Where(column => column.HasResult).OrderBy(column => column != _choice.Own)];

    public string Page() => HtmlRenderer.Page(Whole(), PageTemplate.Read("spread.css", typeof(SpreadDocument)));

    /// <summary>What is worth saying while more runs are to come.</summary>
    public Document SoFar() => new Document().Table(Titles, Measured.Select(Row)).Paragraph(Basis()).File("So far", page);

    public Document Whole() => new Document()
        .Heading(Answer())
        .Paragraph([Damage(_choice.Own), .. columns.Select(Gap)])
        .Diagnosis(SpreadWords.Cause(_choice.Own), Remedy())
        .Code(_choice is { NextStep.Command: var command } ? [command] : Array.Empty<string>())
        .Table(Titles, Measured.Select(Row))
        .Paragraph([.. Basis(), .. columns.SelectMany(Doubts)])
        .Picture(SpreadPicture.Of(Measured, TitleOf, _choice.Recommended))
        .Details("each site's figures", new Document().Table(SiteTitles, Measured.SelectMany(SiteRows)).List(Measured.Select(Notes)))
        .Details("what decides", new Document().List(Lessons).Paragraph(SpreadWords.Timeouts(columns)))
        .File("Report", page);

    private Phrase Answer() => (_choice.Recommended, _choice.Promising) switch
    {
        ({ } best, _) when best == _choice.Own => new Phrase($"Keep {NameOf(best)}: it lost nothing and kept writing.", Emphasis.Good),
        ({ } best, _) => $"Use {NameOf(best)}: the smallest layout that lost nothing and kept writing.",
        (_, { } open) => new Phrase(
            Names.Sentence($"{NameOf(open)} should lose nothing and keep writing, but {Lack(open)}"), Emphasis.Doubtful),
        _ => new Phrase("None of these layouts is recommended: each may lose records or stop writing.", Emphasis.Bad),
    };

    private static string Lack(SpreadColumn column) =>
        column.Trouble is not null ? "the runs did not prove it"
        : column.HasResult ? "that layout was only partly run"
        : "that layout was not run";

    private Phrase? Damage(SpreadColumn column)
    {
        var (name, when) = (NameOf(column), $"when site {column.Worst.Name} lost power");
        var damage = column.Result switch
        {
            SpreadResult.LostRecords => $"{name} lost records {when}",
            SpreadResult.StoppedWriting => $"{name} stopped writing {when}",
            SpreadResult.LostQuorum => $"{name} had too few votes left to take over {when}",
            SpreadResult.Lucky => $"{name} came through these runs, but may not come through the next failure",
            _ => null,
        };
        return damage is null ? null : Phrase.Of(Names.Sentence(damage), column.Tone);
    }

    // The heading has said it of the layout that it names.
    private Phrase? Gap(SpreadColumn column)
    {
        var left = column.Sites.Where(site => !site.IsRun).Select(site => site.Name).ToList();
        var sites = left.Count == column.Sites.Count ? "" : $" without site {Names.Or(left)}";
        return left.Count == 0 || (_choice.IsOpen && column == _choice.Promising) ? null : $"Not run: {NameOf(column)}{sites}.";
    }

    private string? Remedy()
    {
        if ((_choice.Recommended ?? _choice.Promising) is not { } best)
        {
            return $"Spread the servers over three sites, or keep more copies. This {_choice.NextStep?.Purpose}:";
        }

        var needs = best == _choice.Own ? "" : $"{Needs(best, _choice.Own)} ";
        return _choice.IsOpen ? $"{needs}To prove it, run the comparison again, and let it end."
            : _choice.NextStep is { } next ? $"{needs}This {next.Purpose}:"
            : null;
    }

    private string Needs(SpreadColumn best, SpreadColumn own)
    {
        (string Noun, int More)[] counts =
        [
            ("site", best.SiteCount - own.SiteCount),
            ("zone", best.Zones.Count - own.Zones.Count),
            ("server", best.Servers - own.Servers),
        ];
        var more = counts.Where(count => count.More > 0).Select(count => Plurals.Count(count.More, $"more {count.Noun}")).ToList();
        var same = counts.Where(count => count.More <= 0).Select(count => $"{count.Noun}s").ToList();
        var traffic = best.Traffic?.Total - own.Traffic?.Total is { } share and > 1e-9
            ? $" Traffic between zones grows by {SpreadWords.Gigabytes(share, throughput)} a day."
            : "";
        string[] parts = [Names.And(more), same.Count == 0 ? "" : $"no more {Names.Or(same)}"];
        return $"Going from {NameOf(own)} to {NameOf(best)} takes {string.Join(", but ", parts.Where(part => part.Length > 0))}.{traffic}";
    }

    private Phrase[] Row(SpreadColumn column) =>
    [
        Phrase.Of(NameOf(column), column.Tone),
        column.Worst.Lost > 0 ? new Phrase(SpreadWords.Loss(column), Emphasis.Bad) : SpreadWords.Loss(column),
        SpreadWords.Pause(column),
        Plurals.Count(column.Servers),
        column.Traffic is { } traffic ? $"{SpreadWords.Gigabytes(traffic.Total, throughput)} a day" : "not known",
        SpreadWords.Wait(column.Topology),
    ];

    private Phrase[] Basis() => Measured.Count == 0 ? [] :
    [
        Phrase.Faint("Each site lost power on a real cluster. A row shows the worst."),
        Phrase.Faint($"Clouds bill traffic between zones. It is computed for writes of {SpreadWords.Rate(throughput)} (--throughput)."),
    ];

    private IEnumerable<Phrase> Doubts(SpreadColumn column) => UnknownPlaces.Of(column.Topology)
        .Concat(column.Trouble is { } trouble ? [trouble] : [])
        .Select(doubt => new Phrase($"{TitleOf(column)}: {doubt}", Emphasis.Doubtful));

    private IEnumerable<Phrase[]> SiteRows(SpreadColumn column) =>
        from site in column.Sites
        where site.Runs.Count > 0
        let link = site.Report is { } report ? Path.GetRelativePath(Path.GetDirectoryName(Path.GetFullPath(page))!, report) : null
        select new Phrase[]
        {
            column.Name,
            new(site.Name, Link: link),
            Plurals.Count(site.Lost),
            $"{(site.AtRisk is { } before ? Plurals.Count(before) : "some")} of {Plurals.Count(site.Acknowledged)}",
            SpreadWords.Pause(site),
            site.KeepsQuorum ? "kept" : "lost",
        };

    private ListItem Notes(SpreadColumn column) =>
        new(NameOf(column), Body: new Document().Paragraph(SpreadWords.Notes(column, throughput), Emphasis.Faint));

    private string TitleOf(SpreadColumn column) => Names.Sentence(NameOf(column))[..^1];

    // A team knows its own layout by its name, and so it does two that have the same places.
    private string NameOf(SpreadColumn column)
    {
        var places = SpreadWords.Places(column.Topology);
        var alike = columns.Count(other => other.IsBuiltIn && SpreadWords.Places(other.Topology) == places);
        return column.IsBuiltIn && alike == 1 ? places : $"topology {column.Name}";
    }
}
