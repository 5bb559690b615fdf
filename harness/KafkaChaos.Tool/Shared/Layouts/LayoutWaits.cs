namespace KafkaChaos.Tool;

/// <summary>The waits of a scenario on a layout whose timeouts are longer than those that it was written for.</summary>
internal sealed class LayoutWaits
{
    /// <summary>The time that a wait for a failover allows beyond the cluster's timeouts.</summary>
    public static readonly TimeSpan SlowFailover = TimeSpan.FromSeconds(60);

    private readonly TimeSpan _tooShortForFailover;
    private readonly TimeSpan _outageGrowth;
    private readonly TimeSpan _limitGrowth;

    public LayoutWaits(Scenario scenario, Topology layout)
    {
        // A run has KafkaChaos's defaults for what the layout leaves out.
        var (own, other) = (scenario.Topology, layout with { Exists = false });
        var failovers = scenario.Steps.Where(CausesFailover).ToList();
        var isSilent = failovers.Exists(step => FaultKind.Of(step.Fault).IsSilent);
        var hasBrokers = other.Brokers.Any();

        _tooShortForFailover = own.Brokers.Any() ? ClusterSettings.Of(own).Session : TimeSpan.Zero;
        _outageGrowth = failovers.Count == 0 ? TimeSpan.Zero : Growth(topology => Failover(topology, isSilent, hasBrokers));
        _limitGrowth = Growth(topology => Bounds.Expiry(topology, ClusterSettings.Of(topology), elected: true));

        TimeSpan Growth(Func<Topology, TimeSpan> time) => time(other) > time(own) ? time(other) - time(own) : TimeSpan.Zero;
    }

    /// <summary>An outage that outlasts its scenario's session must outlast the layout's, too, to test a failover.</summary>
    public TimeSpan Outage(TimeSpan wait) => wait > _tooShortForFailover ? wait + _outageGrowth : wait;

    /// <summary>A wait for a condition ends early anyway, so its limit allows for the slowest failover.</summary>
    public TimeSpan Limit(TimeSpan within) => within + _limitGrowth;

    // A slow node keeps its roles, and so does one that only its clients can't reach.
    private static bool CausesFailover(Step step) =>
        FaultKind.Of(step.Fault).Undo is not null
        && step.Options is not (FaultOptions.Slowness or FaultOptions.Isolation { From: Peers.Clients });

    /// <summary>How long it may take until a broker is replaced, or without brokers until the quorum accepts writes.</summary>
    public static TimeSpan Failover(Topology topology, bool isSilent, bool hasBrokers)
    {
        var times = IMetadataTimes.Of(topology, ClusterSettings.Of(topology));
        return hasBrokers ? times.Election(isSilent).Add(times.Expiry).Total : times.Write(isSilent).Total;
    }
}
