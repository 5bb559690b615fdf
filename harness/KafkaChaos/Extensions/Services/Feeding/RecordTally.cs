using System.Text;

namespace KafkaChaos.Extensions.Services;

/// <summary>Counts records in one read of an output, so that a repeated one doesn't stand in for a lost one.</summary>
/// <remarks>
/// Records are told apart by those of their words that every input of the sample had, such as ACCEPTED and PAID. If all
/// inputs of the sample had the same kinds of records, a repeat counts only once the input is complete. A record of an
/// unknown kind always counts. Records that differ only in numbers, as Avro's enums do, or in words under three
/// letters, are only counted.
/// </remarks>
internal sealed class RecordTally
{
    // The bytes of a binary number may spell a shorter word.
    private const int ShortestWord = 3;

    private readonly Dictionary<int, List<string>> _recordsByInput = [];
    private readonly Lock _lock = new();

    /// <param name="numbers">The inputs that a record names.</param>
    /// <param name="parts">Its key, headers and value.</param>
    /// <param name="pattern">Null during the warm-up, in which every record counts.</param>
    /// <returns>Those inputs, each as often as its count has grown.</returns>
    public List<int> Add(ICollection<int> numbers, IEnumerable<byte[]?> parts, RecordPattern? pattern)
    {
        var words = numbers.Count == 0 ? "" : WordsIn(parts);
        var record = pattern?.KindOf(words) ?? words;
        lock (_lock)
        {
            return [.. numbers.SelectMany(number => Enumerable.Repeat(number, Add(number, record, pattern)))];
        }
    }

    /// <param name="row">The inputs that show what is usual.</param>
    /// <returns>Null if their records can only be counted.</returns>
    public RecordPattern? Learn(IEnumerable<int> row)
    {
        lock (_lock)
        {
            return RecordPattern.Learn([.. row.Where(_recordsByInput.ContainsKey).Select(number => _recordsByInput[number])]);
        }
    }

    private static string WordsIn(IEnumerable<byte[]?> parts)
    {
        var words = parts.OfType<byte[]>()
            .SelectMany(part => StableWords.In(Encoding.UTF8.GetString(part)))
            .Where(word => word.Length >= ShortestWord);
        return string.Join(' ', words.Distinct().Order(StringComparer.Ordinal));
    }

    private int Add(int number, string record, RecordPattern? pattern)
    {
        _recordsByInput.TryAdd(number, []);
        var records = _recordsByInput[number];
        var before = pattern?.Count(records) ?? records.Count;
        records.Add(record);
        return (pattern?.Count(records) ?? records.Count) - before;
    }
}
