using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>What to say of a time limit that was exceeded, if no fault explains it.</summary>
/// <remarks>A limit that the scenario states may be too tight for the cluster. One that is derived never is widened.</remarks>
internal static class LimitCauses
{
    internal const string KeepLimit = "Don't widen the limit. Read the nodes' logs for that time.";

    /// <param name="trial">What was judged.</param>
    /// <param name="key">Of the limit under <c>expect:</c>.</param>
    /// <param name="of">The limit.</param>
    /// <param name="took">What exceeded it.</param>
    /// <returns>Null if the time is within the limit.</returns>
    public static Reason? Of(Trial trial, string key, Func<Expectations, TimeSpan?> of, TimeSpan took)
    {
        if (Derived(trial, key) is not { } derived || !(took > of(trial.Expect)))
        {
            return null;
        }

        var usual = FindingText.Seconds(derived.Length);
        if (took > derived.Length || of(trial.Scenario.Expect) is not { } stated)
        {
            return new($"KafkaChaos found no cause. The limit derived from this cluster's settings is {usual}.", KeepLimit);
        }

        return new(
            $"With this cluster's settings, it may take {usual} ({derived.Terms}). "
                + $"The scenario allows {FindingText.Seconds(stated)}.",
            Remedies.RaiseStatedLimit(key, (long)Math.Ceiling(derived.Length.TotalSeconds)));
    }

    // A run that migrated has bounds for each metadata mode, of which the longest holds.
    private static Bound? Derived(Trial trial, string key) =>
        trial.Bounds.Select(bounds => BoundOf(bounds, key)).MaxBy(bound => bound.Length);

    private static Bound BoundOf(Bounds bounds, string key) => key switch
    {
        "expect.quorum.elected-within" => bounds.QuorumElected,
        "expect.leaders.elected-within" => bounds.LeadersElected,
        "expect.producer.unavailable-at-most" => bounds.Unavailable,
        "expect.consumer.delivered-within" => bounds.Delivered,
        "expect.recovered-within" => bounds.Recovered,
        _ => throw new ArgumentOutOfRangeException(nameof(key), key, "No time limit has this key."),
    };
}
