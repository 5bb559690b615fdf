using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>What a client waited for.</summary>
public enum StallKind
{
    /// <summary>A producer got no acknowledgement from a partition.</summary>
    Write = 0,

    /// <summary>An acknowledged record had not reached a consumer or a group.</summary>
    Read = 1,

    /// <summary>Acknowledgements came, but one took this long.</summary>
    SlowWrite = 2,

    /// <summary>The quorum accepted no write.</summary>
    Quorum = 3,

    /// <summary>An input of the team's own service had not reached its output.</summary>
    Service = 4,

    /// <summary>A consumer group could not commit its offsets.</summary>
    Commit = 5,
}

/// <summary>A time in which a client waited. It says nothing of faults or limits.</summary>
/// <param name="Kind">For what.</param>
/// <param name="Client">A producer, a group, a consumer without one, or the quorum probe.</param>
/// <param name="Partition">Null for the quorum, and for a service. For commits, that of the group's offsets.</param>
/// <param name="Span">From when to when.</param>
/// <param name="Timeouts">The client's; null for the quorum probe.</param>
internal sealed record Stall(StallKind Kind, string Client, PartitionName? Partition, Span Span, ClientTimeouts? Timeouts)
{
    /// <summary>Whether it lasted to the end of the load, so that its length is only a lower bound.</summary>
    public bool IsOpen { get; init; }

    /// <summary>Null unless it is a gap of a <see cref="WriteSeries"/>.</summary>
    public WriteGap? Gap { get; private init; }

    /// <summary>Null unless a producer waited.</summary>
    public ProducerLoad? Producer { get; init; }

    /// <summary>Null unless a reader of the load waited, or its group for a commit.</summary>
    public ConsumerLoad? Consumer { get; init; }

    /// <summary>Whether the team's service waited, for an output or for a commit.</summary>
    public bool IsOfService => this is { Kind: StallKind.Service } or { Kind: StallKind.Commit, Consumer: null };

    /// <summary>A summary tells the first by this order. Readers and the probe wait in the wake of writers.</summary>
    public (int Kind, TimeSpan Brevity) Urgency => (RankOfKind, -Span.Length);

    private int RankOfKind => Kind switch
    {
        StallKind.Service or StallKind.Write => IsOpen ? 0 : 2,
        StallKind.Read => IsOpen ? 1 : 3,
        StallKind.Commit => 4,
        StallKind.Quorum => 5,
        _ => 6,
    };

    public static Stall Of(RunAnalysis run, ProducerLoad producer, PartitionName partition, Span span) =>
        new(StallKind.Write, producer.Name, partition, span, ClientTimeouts.Of(producer, run.Scenario.Topology))
        {
            Producer = producer,
        };

    public static Stall Of(RunAnalysis run, PartitionWriter writer, WriteGap pause) =>
        Of(run, writer.Load, writer.Partition, pause.Span).In(pause);

    public static Stall Of(RunAnalysis run, Delays delays, Span span)
    {
        // Another tool's history may have consumers that its scenario doesn't name.
        var consumer = delays.Presence.MostPresentIn(span)
            ?? new ConsumerLoad(delays.Reader.Name, [], null, 1, delays.Reader.Committed);
        var timeouts = ClientTimeouts.Of(consumer, run.Scenario.Load!, delays.Log.Topic).In(run.Settings);
        var partition = run.Timeline.PartitionOf(delays.Log.Topic, delays.Log.Partition);
        return new(StallKind.Read, delays.Reader.Name, partition, span, timeouts)
        {
            Consumer = consumer,
            IsOpen = span == delays.Open,
        };
    }

    // Nobody knows its clients, so it gets the longest stock request timeout.
    public static Stall Of(TeamService service, Span span)
    {
        var (library, interval) = (ClientLibrary.Librdkafka, TimeSpan.FromSeconds(1 / service.Input.Rate));
        var program = new ClientProgram(Library: null) { Zone = service.Zones is [var only] ? only : null };
        var timeouts = new ClientTimeouts(library, new Dictionary<string, string>(), library.Request, interval, program);
        return new(StallKind.Service, service.Name, null, span, timeouts);
    }

    public static Stall OfQuorum(Span span) => new(StallKind.Quorum, "quorum probe", null, span, null);

    /// <summary>The same client's stall in a gap. Its idle time is no longer part of the load's interval.</summary>
    public Stall In(WriteGap gap) => this with
    {
        Span = gap.Span,
        IsOpen = gap.IsOpen,
        Gap = gap,
        Timeouts = Timeouts is null
            ? null
            : Timeouts with { Interval = Span.Later(Timeouts.Interval - gap.Idle, TimeSpan.Zero) },
    };
}
