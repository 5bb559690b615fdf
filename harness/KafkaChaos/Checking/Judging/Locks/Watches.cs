using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>How often sessions restored their watches, and when one of those did not fire.</summary>
internal sealed record WatchesFact(int Reconnects, IReadOnlyList<WatchesRestored> Misses)
    : Fact(Watches.Property, Misses.Count > 0 ? Verdict.Failed : Verdict.Passed);

/// <summary>A watch that a session restores after a reconnect fires before the session sees the change.</summary>
internal static class Watches
{
    public const string Property = "watches";

    public static IEnumerable<WatchesFact> Check(Trial trial)
    {
        var all = trial.History.Of<WatchesRestored>().ToList();
        return all.Count == 0 ? [] : [new(all.Count, all.FindAll(restored => restored.Missed.Count > 0))];
    }
}
