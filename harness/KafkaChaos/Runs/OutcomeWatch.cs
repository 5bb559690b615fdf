using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Runs;

/// <summary>Tells when the outcome of the open faults is known, so that a longer wait would show nothing new.</summary>
internal sealed class OutcomeWatch(Scenario scenario, Recorder recorder)
{
    private TimeSpan _nextPoll;
    private string? _lastSeen;
    private bool _wereWritten;

    /// <summary>Asks <see cref="Look"/> of the run so far, but no more often than a failover can bear.</summary>
    public Look Poll(Look writes)
    {
        // The last write is usually all that was missing.
        var hasChanged = writes.Holds != _wereWritten;
        _wereWritten = writes.Holds;
        if (recorder.Now < _nextPoll && !hasChanged)
        {
            return new(false, _lastSeen ?? writes.Seen);
        }

        var look = Look(new(scenario, recorder.Snapshot(), scenario.Expect), writes);
        (_nextPoll, _lastSeen) = look.Holds ? (default, null) : (recorder.Now + OpenOutcomes.PollInterval, look.Seen);
        return look;
    }

    /// <param name="soFar">The run until now.</param>
    /// <param name="writes">Whether every partition and the quorum took a write since the last fault or undo.</param>
    public static Look Look(Trial soFar, Look writes)
    {
        if (OpenOutcomes.Since(soFar) is not { } since || !(writes.Holds || IsMeasured(soFar)))
        {
            return writes;
        }

        // An election that hasn't come by then is for the checks to judge.
        var awaitsElections = soFar.History.Latest - since < 2 * LeastOutage(soFar.Scenario);
        var open = OpenOutcomes.Of(soFar, awaitsElections).FirstOrDefault();
        return new(open is null, open ?? "every client has carried on or stopped");
    }

    /// <summary>How long a step will probably wait. What it awaits beyond a time has usually happened by then.</summary>
    public static TimeSpan ExpectedWait(Scenario scenario, Step step) =>
        step.When is { Condition: Condition.WritesAsPredicted, Delay.Ticks: 0 } ? LeastOutage(scenario) : step.Delay;

    /// <summary>The time of a failover, and of the writes that would show one against the prediction.</summary>
    public static TimeSpan LeastOutage(Scenario scenario)
    {
        var (topology, settings) = (scenario.Topology, ClusterSettings.Of(scenario.Topology));
        var failover = topology.Brokers.Any() ? Bounds.Failover(topology, settings) : Bounds.Election(topology, settings, silent: true);
        return failover + (scenario.Load?.IntervalOn(topology) ?? TimeSpan.Zero) + LongWaits.Stalled;
    }

    /// <summary>Whether some writes are expected to stop, they had the time of a failover, and all others have carried on.</summary>
    public static bool IsMeasured(Trial soFar)
    {
        var at = soFar.History.Latest;
        if (OpenOutcomes.Since(soFar) is not { } since || at - since < LeastOutage(soFar.Scenario))
        {
            return false;
        }

        // Without a quorum, the plan promises no write.
        var now = new Continuity(soFar, at);
        if (!now.HasMajority)
        {
            return true;
        }

        var byIsExpected = OpenOutcomes.PresentWriters(soFar)
            .Select(pauses => (pauses.Writer.Partition.Topic, Outcome: now.Of(pauses)))
            .ToLookup(writer => IsExpectedStop(writer.Topic, writer.Outcome), writer => writer.Outcome.Fate);
        return (ProbeCuts.HoldAt(soFar, at) || byIsExpected[true].Any())
            && byIsExpected[false].All(fate => fate == WriteFate.CarriedOn)
            && (!OpenOutcomes.SeesQuorum(soFar) || now.Of(soFar.QuorumSeries).Fate == WriteFate.CarriedOn);

        bool IsExpectedStop(string topic, WriteOutcome outcome) =>
            outcome.IsRuledOut || (outcome.Fate == WriteFate.Stopped && soFar.Scenario.Expect.MayStop.HasTopic(topic));
    }
}
