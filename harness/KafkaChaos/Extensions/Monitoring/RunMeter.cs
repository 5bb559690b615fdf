using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>What a run has done to its cluster and seen of it, as numbers for monitoring systems.</summary>
/// <param name="topology">Says in which zone a node is.</param>
internal sealed class RunMeter(Topology topology)
{
    private readonly FaultLedger _faults = new();
    private readonly Dictionary<(string Topic, int Partition), TimeSpan> _acknowledged = [];
    private TimeSpan _longest;

    // The load goes on between them.
    private bool _loaded;

    private long Sent { get; set; }

    private long Acknowledged { get; set; }

    private long Failed { get; set; }

    public void Add(EventLog.Cursor one)
    {
        if (one.Kind == EventKind.Send)
        {
            AddSend(one.Origin, one.Fields);
        }
        else if (one.Kind == EventKind.Other)
        {
            AddOther(one.Event);
        }
    }

    /// <param name="now">On the run's clock: a pause may not be over yet.</param>
    /// <param name="wall">The same by the wall clock; null where the reader has a clock of its own.</param>
    public IReadOnlyList<MetricFamily> Read(TimeSpan now, DateTimeOffset? wall = null)
    {
        var pause = _loaded && _acknowledged.Count > 0 ? now - _acknowledged.Values.Min() : TimeSpan.Zero;
        return
        [
            new("kafkachaos_fault_active", "1 while KafkaChaos holds a fault on a node.", [.. FaultSamples(wall)]),
            Counter("kafkachaos_records_sent", "Records that producers were given.", Sent),
            Counter("kafkachaos_records_acknowledged", "Records that Kafka acknowledged.", Acknowledged),
            Counter("kafkachaos_records_failed", "Records without an acknowledgement.", Failed),
            new("kafkachaos_write_pause_seconds", "Time since the last acknowledgement of the partition that waits longest.", [new([], pause.TotalSeconds, wall)]),
            new("kafkachaos_longest_write_pause_seconds", "The longest time without an acknowledgement of a partition.", [new([], (pause > _longest ? pause : _longest).TotalSeconds, wall)]),
        ];

        MetricFamily Counter(string name, string help, long count) => new(name, help, [new([], count, wall)]) { IsCounter = true };
    }

    private void AddSend(in RecordOrigin of, in RecordFields send)
    {
        Sent++;
        if (send.Outcome != Outcome.Ok)
        {
            Failed++;
            return;
        }

        Acknowledged++;
        var partition = (of.Topic, of.Partition);
        if (_loaded && _acknowledged.TryGetValue(partition, out var last) && send.At - last > _longest)
        {
            _longest = send.At - last;
        }

        _acknowledged[partition] = send.At;
    }

    private void AddOther(HistoryEvent recorded)
    {
        _faults.Add(recorded);
        if (recorded is PhaseBegan began)
        {
            _loaded = began.Phase is Phase.Load or Phase.Recovering;
        }
    }

    private IEnumerable<Sample> FaultSamples(DateTimeOffset? wall) =>
        from fault in _faults.Actions.SelectMany(action => action.Entries)
        where !fault.Kind.IsUndo && (fault.Applied is not null || !fault.Kind.Lasts)
        group fault by (fault.Kind.Key, fault.Node) into series
        let zone = topology.NodeNamed(series.Key.Node).Zone
        let value = series.Any(IsActive) ? 1 : 0
        select new Sample([("fault", series.Key.Key), ("target", series.Key.Node), ("zone", zone)], value, wall);

    // A step that leaves nothing broken, such as a restart or a reassignment, counts while it is under way.
    private bool IsActive(FaultEntry fault) => fault.Kind.Lasts
        ? _faults.Open.Contains(fault)
        : fault.Settled is null && fault.Step == _faults.Actions[^1].Step;
}
