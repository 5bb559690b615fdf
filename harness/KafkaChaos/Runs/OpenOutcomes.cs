using KafkaChaos.Checking;
using KafkaChaos.Model;

namespace KafkaChaos.Runs;

/// <summary>What a history that is still being recorded doesn't show yet of its open faults.</summary>
/// <remarks>An undo would end each of these waits, and hide whether it ends by itself.</remarks>
internal static class OpenOutcomes
{
    /// <summary>Each call analyzes the whole history, which must not slow the failover down.</summary>
    public static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    // A backlog that grows steadily doubles the wait from one half of a fault to the next. A fixed delay doesn't raise it.
    private const double Growth = 1.5;

    /// <returns>A few words for each. It is lazy, and the consumers come last, because they cost the most.</returns>
    public static IEnumerable<string> Of(Trial soFar, bool awaitsElections)
    {
        var now = new Continuity(soFar, soFar.History.Latest);
        var seesQuorum = SeesQuorum(soFar);
        var writes = PresentWriters(soFar)
            .Select(pauses => (pauses.Writer.Name, now.Of(pauses).Fate))
            .Concat(seesQuorum ? [(Name: "the quorum", now.Of(soFar.QuorumSeries).Fate)] : [])
            .Where(subject => IsOpen(subject.Fate))
            .Select(subject => $"{subject.Name} has neither carried on nor stopped");
        var elections = awaitsElections && seesQuorum && now.HasMajority ? DueElections(soFar, now) : [];
        return writes.Concat(elections).Concat(WritersFallingBehind(soFar)).Concat(WaitingConsumers(soFar, now));
    }

    /// <summary>When the latest of the open faults took effect; null if none is open.</summary>
    public static TimeSpan? Since(Trial soFar) => soFar.Faults.Open.Max(fault => fault.Settled);

    /// <summary>While the probe is cut off, no time would show what the quorum does.</summary>
    public static bool SeesQuorum(Trial soFar) =>
        !soFar.Scenario.Topology.HidesVoters && !ProbeCuts.HoldAt(soFar, soFar.History.Latest);

    /// <summary>All but those whose client was lost with its zone.</summary>
    public static IEnumerable<ProducerPauses> PresentWriters(Trial soFar)
    {
        var at = soFar.History.Latest;
        var since = Since(soFar) ?? at;
        return soFar.Writers.Where(pauses => !pauses.Writer.WasAbsent(soFar, since, at));
    }

    private static bool IsOpen(WriteFate fate) => fate is WriteFate.FailingOver or WriteFate.Stopping;

    // The checks know only what the pollers have recorded, and those may be later than the clients.
    private static IEnumerable<string> DueElections(Trial soFar, Continuity now)
    {
        var (timeline, at) = (soFar.Timeline, soFar.History.Latest);
        if (timeline.LeaderAt(at) is not { } leader || !timeline.IsUp(leader.Node, at))
        {
            yield return "the quorum has no leader";
        }

        if (now.CanElectController && !IsUp(timeline.ControllerAt(at)?.Broker))
        {
            yield return "there is no controller";
        }

        var leaderless = timeline.AllPartitions.Where(partition => !IsUp(timeline.StateAt(partition, at)?.Leader));
        foreach (var partition in leaderless.Where(now.CanLead))
        {
            yield return $"{partition} has no leader";
        }

        // A broker may have replicas only of the test's own topics, which no poller follows.
        var brokers = soFar.Scenario.Topology.Brokers.ToLookup(broker => IsUp(broker.Id));
        var unnoticed = brokers[false]
            .FirstOrDefault(broker => timeline.RegistrationAt(broker.Id, at) is { Registered: true });
        if (unnoticed is not null && brokers[true].Any())
        {
            yield return $"{unnoticed.Name} is still registered";
        }

        bool IsUp(int? id) => id is { } known && timeline.IsUp(known, at);
    }

    // A link that is too narrow for the load stops no write at first, and no timeout of the cluster ends its backlog.
    private static IEnumerable<string> WritersFallingBehind(Trial soFar)
    {
        if (!soFar.Faults.Open.Any(fault => fault.Fault == Fault.Slow) || Since(soFar) is not { } since)
        {
            yield break;
        }

        var halfway = since + (soFar.History.Latest - since) / 2;
        var late = soFar.ClientImpact.Stalls.Where(stall => stall.Kind == StallKind.SlowWrite && stall.Span.To > since);
        foreach (var writer in late.GroupBy(stall => stall.Client, stall => stall.Span))
        {
            var byIsRecent = writer.ToLookup(wait => wait.To > halfway, wait => wait.Length);
            if (byIsRecent[true].DefaultIfEmpty().Max() > Growth * byIsRecent[false].DefaultIfEmpty().Max())
            {
                yield return $"{writer.Key} falls further behind";
            }
        }
    }

    private static IEnumerable<string> WaitingConsumers(Trial soFar, Continuity now)
    {
        foreach (var delays in soFar.Consumption.Delays.Where(now.IsUndecided))
        {
            yield return $"{delays.Reader.Name} has not read on in {delays.Log.Name}";
        }

        var moment = new Span(soFar.History.Latest, soFar.History.Latest);
        foreach (var commits in soFar.CommitSeries.Where(commits => commits.WasBusy(moment) && IsOpen(now.Of(commits).Fate)))
        {
            yield return $"group {commits.Group} has not committed again";
        }
    }
}
