using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Runs;

/// <summary>Decides when a replay takes each step of <c>up</c>.</summary>
/// <remarks>A test undoes its fault as soon as its client works again, which is too soon for a verdict on the cluster.</remarks>
internal sealed class ReplayTimes(Topology topology)
{
    // A replay need not wait while somebody had lunch. After a minute, the page cache is on disk.
    private static readonly TimeSpan LongestIdleTime = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan LongestOutage = TimeSpan.FromHours(1);
    private static readonly TimeSpan LongestWait = TimeSpan.FromMinutes(5);

    private readonly TimeSpan _shortestOutage =
        TimeSpan.FromSeconds(Math.Ceiling(Bounds.Failover(topology, ClusterSettings.Of(topology)).TotalSeconds) + 1);

    // How much longer the latest fault must last.
    private TimeSpan _owed;
    private bool _hasLengthened;

    /// <summary>What the test has waited for since the last step; null if nothing.</summary>
    public Condition? Awaited { get; set; }

    /// <summary>What holds after a recovery.</summary>
    public Condition Recovered => topology.Brokers.Any() ? new Condition.FullInSync() : new Condition.QuorumWhole();

    /// <param name="step">The next one.</param>
    /// <param name="after">The time since the step before.</param>
    /// <param name="isInOutage">Whether a fault is open.</param>
    /// <param name="endsFault">Whether it ends such a fault, as the wipe of a dead node does.</param>
    public Step Take(Step step, TimeSpan after, bool isInOutage, bool endsFault)
    {
        var longest = isInOutage ? LongestOutage : LongestIdleTime;
        var delay = TimeSpan.FromMilliseconds(Math.Floor(Math.Min(after.TotalMilliseconds, longest.TotalMilliseconds)));
        var (kind, awaited, owed) = (FaultKind.Of(step.Fault), Awaited, _owed);
        Awaited = null;
        if (kind.IsUndo || endsFault)
        {
            _owed = TimeSpan.Zero;
            _hasLengthened |= delay < owed;
            return step with { After = delay < owed ? owed : delay };
        }

        // A longer outage needs a recovery that the test didn't have to wait for.
        if (_hasLengthened && !isInOutage)
        {
            (awaited, _hasLengthened) = (Recovered, false);
        }

        _owed = kind.Undo is null ? owed : _shortestOutage;
        return awaited is null ? step with { After = delay } : step with { When = new(awaited, LongestWait) };
    }
}
