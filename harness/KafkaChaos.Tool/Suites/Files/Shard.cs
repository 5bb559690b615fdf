using System.Globalization;

namespace KafkaChaos.Runs;

/// <summary>A scenario of a suite, and the number of the shard that runs it.</summary>
internal sealed record ShardAssignment(string Scenario, int Shard);

/// <summary>One part of a suite that is split over several machines. Each of them computes the same split.</summary>
/// <param name="Number">From 1.</param>
/// <param name="Count">How many parts there are.</param>
/// <param name="Fingerprint">The same for all parts of one suite that one build of KafkaChaos split.</param>
/// <param name="Assignments">The whole suite in its order, so that any part can tell what the others owe.</param>
internal sealed record Shard(int Number, int Count, string Fingerprint, IReadOnlyList<ShardAssignment> Assignments)
{
    /// <summary>The largest matrix of GitHub Actions.</summary>
    public const int MaxCount = 256;

    /// <returns>Null unless the text is like <c>2/4</c>.</returns>
    public static (int Number, int Count)? Parse(string? text) =>
        text?.Split('/') is [var first, var second]
        && int.TryParse(first, CultureInfo.InvariantCulture, out var number)
        && int.TryParse(second, CultureInfo.InvariantCulture, out var count)
        && IsValid(number, count)
            ? (number, count)
            : null;

    public static bool IsValid(int number, int count) => number >= 1 && number <= count && count <= MaxCount;

    public static Shard Of(int number, int count, IReadOnlyList<BatchItem> suite)
    {
        var longestFirst = suite.OrderBy(item => item.Skipped is not null)
            .ThenByDescending(item => item.ExpectedWaits)
            .ThenBy(item => item.Name, StringComparer.Ordinal);
        var shards = new Dictionary<string, int>();
        var waits = new TimeSpan[count];

        // Each round gives every shard one scenario, the longest to the shard with the least time so far.
        foreach (var round in longestFirst.Chunk(count))
        {
            var leastFirst = Enumerable.Range(0, count).OrderBy(index => waits[index]).ToList();
            foreach (var (item, index) in round.Zip(leastFirst))
            {
                shards[item.Name] = index + 1;
                waits[index] += item.ExpectedWaits;
            }
        }

        var assignments = suite.Select(item => new ShardAssignment(item.Name, shards[item.Name]));
        return new(number, count, SuiteFingerprint.Of(suite.SelectMany(item => item.HiddenTexts)), [.. assignments]);
    }

    public bool Includes(BatchItem item) => Assignments.Contains(new ShardAssignment(item.Name, Number));
}
