using KafkaChaos.Histories;
using static KafkaChaos.Model.Durations;
using static KafkaChaos.Model.Plurals;

namespace KafkaChaos.Checking;

/// <summary>The words of <see cref="DeclaredGaps"/>.</summary>
internal static class DeclaredGapWords
{
    private const string Source = "history";
    private const int MostTypes = 4;

    public static Evidence Describe(DeclaredGap gap, History history) => gap switch
    {
        DeclaredGap.InOtherToolsOutput(var lack) => new(null, Source, lack),
        DeclaredGap.NewerFormat(var difference) => InLines([1], difference),
        DeclaredGap.UnknownType(var type, var at, var lines) =>
            InLines(lines, $"{Count(lines.Count, "line")} of the unknown type {type}, the first in line {lines[0]}") with { At = at },
        DeclaredGap.MisspelledField(var field, var meant) =>
            InLines([field.Line], $"line {field.Line} has the unknown field {field.Name} of {field.Type}; did you mean {meant}?"),
        DeclaredGap.WrongLineCount stretch => InLines([stretch.After, stretch.Before], OfLineCount(stretch)),
        DeclaredGap.NoContents => new(history.Latest, Source, "its last line, which says what it contains (contents), is missing"),
    };

    /// <summary>What the missing lines are about, as far as the history names it at its end.</summary>
    public static IEnumerable<Evidence> Subjects(Trial trial) =>
        trial.History.Of<Contents>().LastOrDefault() is { Sequences: { } sent, Observers: { } pollers }
            ? MissingSends(trial, sent).Concat(MissingPolls(trial.History, pollers))
            : [];

    private static string OfLineCount(DeclaredGap.WrongLineCount stretch)
    {
        var isSurplus = stretch.MissingByType.Values.All(missing => missing <= 0);
        var types = stretch.MissingByType.Select(type => (Name: type.Key, Lines: isSurplus ? -type.Value : type.Value))
            .Where(type => type.Lines > 0)
            .OrderByDescending(type => type.Lines)
            .ToList();
        var named = FindingText.List(types.Take(MostTypes).Select(type => $"{type.Lines} {type.Name}"));
        var total = types.Sum(type => type.Lines);
        return $"{Count(total, "line")} {Agree(total, "is", "are")} {(isSurplus ? "too many" : "missing")} "
            + $"between lines {stretch.After} and {stretch.Before} ({named}{(types.Count > MostTypes ? " and others" : "")})";
    }

    private static IEnumerable<Evidence> MissingSends(Trial trial, IEnumerable<SentSequences> declared) =>
        from sent in declared
        let missing = sent.Count - (trial.Ledger.Log(sent.Topic, sent.Partition)?.Session(sent.Producer)?.Count ?? 0)
        where missing > 0
        let sends = $"{sent.Count} sends of {sent.Producer} to {sent.Topic}/{sent.Partition} (#{sent.First} to #{sent.Last})"
        select new Evidence(null, Source, $"{missing} of the {sends} {Agree(missing, "is", "are")} missing");

    private static IEnumerable<Evidence> MissingPolls(History history, IEnumerable<ObserverSpan> declared)
    {
        var polls = history.Of<ObserverLooked>().ToLookup(poll => poll.Observer, poll => poll.At);
        return
            from span in declared
            where !polls[span.Observer].Contains(span.First) || !polls[span.Observer].Contains(span.Last)
            let times = $"from {Seconds(span.First)} to {Seconds(span.Last)}, at least every {Seconds(span.Interval)}"
            select new Evidence(span.Last, Source, $"{span.Observer} looked {times}, and not all of its signs are there");
    }

    private static Evidence InLines(IReadOnlyList<long> lines, string text) =>
        new(null, Source, text) { Lines = [.. lines.Take(Evidence.MostLines)] };
}
