using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Something that a history lacks by its own word, or that this version can't read.</summary>
internal closed record DeclaredGap
{
    /// <summary>What the reader of another tool's output found missing in it.</summary>
    public sealed record InOtherToolsOutput(string Lack) : DeclaredGap;

    public sealed record NewerFormat(string Difference) : DeclaredGap;

    public sealed record UnknownType(string Type, TimeSpan FirstAt, IReadOnlyList<long> Lines) : DeclaredGap;

    public sealed record MisspelledField(SkippedField Field, string Meant) : DeclaredGap;

    /// <summary>Between two lines, the file has another number of lines than it says.</summary>
    /// <param name="After">The line before.</param>
    /// <param name="Before">The line after.</param>
    /// <param name="MissingByType">How many lines of each type are missing; negative if there are too many.</param>
    public sealed record WrongLineCount(int After, int Before, IReadOnlyDictionary<string, long> MissingByType) : DeclaredGap;

    /// <summary>The last line, which says what the history contains, is missing.</summary>
    public sealed record NoContents : DeclaredGap;
}

/// <summary>Finds the <see cref="DeclaredGap"/>s. With any of them, nothing that a history seems to prove is certain.</summary>
internal static class DeclaredGaps
{
    public static IReadOnlyList<DeclaredGap> Of(History history)
    {
        // A run that died has no end at all, which the check `completed` reports.
        var lacksContents = history.Recorded.LineCounts && history.Of<RunEnded>().Any() && !CountsItsLines(history);
        DeclaredGap?[] gaps =
        [
            .. (history.Lacks ?? []).Select(lack => new DeclaredGap.InOtherToolsOutput(lack)),
            history.Recorded.NewerFormat is { } newer ? new DeclaredGap.NewerFormat(newer) : null,
            .. UnknownTypes(history),
            .. history.Skipped.Select(Misspelling),
            .. WrongLineCounts(history),
            lacksContents ? new DeclaredGap.NoContents() : null,
        ];
        return [.. gaps.OfType<DeclaredGap>()];
    }

    /// <summary>Whether the history says what it contains, so that every missing line is noticed.</summary>
    public static bool CountsItsLines(History history) =>
        history.Recorded.LineCounts && history.Of<Contents>().LastOrDefault() is { Sequences: not null };

    private static IEnumerable<DeclaredGap> UnknownTypes(History history) => history.Others
        .Where(other => other.One is UnknownEvent)
        .GroupBy(other => ((UnknownEvent)other.One).Type)
        .Select(type => new DeclaredGap.UnknownType(type.Key, type.First().One.At, [.. type.Select(other => other.Place + 1L)]));

    private static DeclaredGap.MisspelledField? Misspelling(SkippedField field)
    {
        var known = HistoryFormat.FieldsOf(field.Type)?.Properties.Select(property => property.Name).ToList();
        return known is not null && NearMiss.Of(field.Name, known) is { } meant ? new(field, meant) : null;
    }

    // Overlapping stretches are joined, whatever their types, so that one gap in the file is reported once.
    private static IEnumerable<DeclaredGap> WrongLineCounts(History history)
    {
        var gaps = new List<(int After, int Before, Dictionary<string, long> Types)>();
        foreach (var missing in history.Missing.OrderBy(lines => lines.After))
        {
            if (gaps.Count == 0 || missing.After > gaps[^1].Before)
            {
                gaps.Add((missing.After, missing.Before, []));
            }

            var (after, before, types) = gaps[^1];
            types[missing.Type] = types.GetValueOrDefault(missing.Type) + missing.Count;
            gaps[^1] = (after, Math.Max(before, missing.Before), types);
        }

        return gaps.Select(gap => new DeclaredGap.WrongLineCount(Math.Max(gap.After, 1), gap.Before, gap.Types));
    }
}
