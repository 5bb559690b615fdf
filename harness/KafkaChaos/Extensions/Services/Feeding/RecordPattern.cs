namespace KafkaChaos.Extensions.Services;

/// <summary>The kinds of records that every input had in one output, such as one that says ACCEPTED and one PAID.</summary>
/// <remarks>
/// A record's kind is given by those of its words that every input had in some record. A record is passed as its
/// words, with spaces between them.
/// </remarks>
internal sealed class RecordPattern
{
    private readonly HashSet<string> _words;
    private readonly Dictionary<string, int> _recordsByKind;

    private RecordPattern(HashSet<string> words, IEnumerable<string> records)
    {
        _words = words;
        _recordsByKind = records.CountBy(KindOf).ToDictionary();
    }

    /// <param name="inputs">The records of each input of the warm-up's row.</param>
    /// <returns>Null if all records are of one kind, or if the inputs differ in their kinds.</returns>
    public static RecordPattern? Learn(IReadOnlyList<IReadOnlyList<string>> inputs)
    {
        if (inputs.Count == 0 || inputs.Any(records => records.Count < 2))
        {
            return null;
        }

        var common = inputs
            .Select(records => records.SelectMany(record => record.Split(' ')))
            .Aggregate(Enumerable.Intersect);
        var pattern = new RecordPattern([.. common], inputs[0]);
        return pattern._recordsByKind.Count > 1 && inputs.All(pattern.Matches) ? pattern : null;
    }

    // Equal kinds share one string, because a long run keeps the kind of every record.
    public string KindOf(string record) => string.Intern(string.Join(' ', record.Split(' ').Where(_words.Contains)));

    /// <summary>Counts the records of one input. Repeated ones count only once it has as many others as usual.</summary>
    public int Count(IReadOnlyList<string> records)
    {
        // An outage may change an outcome, so a record of an unknown kind is never taken for a repeated one.
        var withoutRepeats = records.CountBy(KindOf)
            .Sum(kind => Math.Min(kind.Value, _recordsByKind.GetValueOrDefault(kind.Key, kind.Value)));
        return withoutRepeats < _recordsByKind.Values.Sum() ? withoutRepeats : records.Count;
    }

    private bool Matches(IReadOnlyList<string> records) =>
        records.CountBy(KindOf).ToHashSet().SetEquals(_recordsByKind);
}
