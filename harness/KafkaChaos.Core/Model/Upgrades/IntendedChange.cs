namespace KafkaChaos.Model;

/// <summary>An answer to an everyday request that a release has changed on purpose.</summary>
/// <param name="Request">As a round names it.</param>
/// <param name="Before">The answer of older releases.</param>
/// <param name="After">The answer from <paramref name="Rule"/> on.</param>
/// <param name="Rule">Says from which release on, why, and where that was read.</param>
internal sealed record IntendedChange(string Request, string Before, string After, VersionRule Rule)
{
    public static IReadOnlyList<IntendedChange> All { get; } =
    [
        new("the offset of the highest timestamp", "0", "1", VersionRule.HighestTimestamp),
        new("the offset of the highest timestamp", "2", "1", VersionRule.ExactHighestTimestamp),
    ];

    /// <summary>While releases are mixed, each partition has the answer of its leader.</summary>
    public bool Explains(string request, string before, string after) =>
        request == Request && before == Before && after.Split(" or ").All(text => text == Before || text == After);

    /// <param name="software">What the nodes run, such as <c>Kafka 3.9.2</c>.</param>
    public bool IsInAnyOf(IEnumerable<string> software) =>
        software.Select(name => name.Split(' ')).Any(words => words[0] == $"{Rule.Software}" && Rule.Holds(words[1]));
}
