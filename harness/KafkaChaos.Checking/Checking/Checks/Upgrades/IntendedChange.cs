using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>An answer that a release has changed on purpose.</summary>
/// <param name="Request">As a round names it.</param>
/// <param name="Before">The answer of older releases.</param>
/// <param name="After">The answer from <paramref name="Rule"/> on.</param>
/// <param name="Rule">Says from which release on, why, and where that was read.</param>
internal sealed record IntendedChange(string Request, string Before, string After, VersionRule Rule)
{
    public static IReadOnlyList<IntendedChange> All { get; } =
    [
    ];

    /// <returns>Null unless an upgrade across its release explains the difference.</returns>
    public static IntendedChange? Of(WorkDone first, WorkDifference difference) =>
        difference is { Before: { } before, After: { Outcome: WorkOutcome.Answered } after }
            ? All.FirstOrDefault(change => change.Explains(before, after) && !change.IsIn(first) && change.IsIn(difference.Round))
            : null;

    // While releases are mixed, each partition has the answer of its leader.
    private bool Explains(WorkAnswer before, WorkAnswer after) =>
        before.Request == Request && before.Text == Before && after.Text.Split(" or ").All(text => text == Before || text == After);

    private bool IsIn(WorkDone round) => round.Software.Values.Select(software => software.Split(' '))
        .Any(words => words[0] == $"{Rule.Software}" && Rule.Holds(words[1]));
}
