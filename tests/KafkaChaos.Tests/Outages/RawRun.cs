using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Tests.Outages;

/// <summary>Looks a moment up in a history's events, without the ledger or any other analysis of the product.</summary>
internal sealed class RawRun(RecordedRun run)
{
    public Topology Topology => run.Scenario.Topology;

    public ILookup<string, PartitionState> Partitions { get; } =
        run.History.Of<PartitionState>().ToLookup(state => $"{state.Topic}/{state.Partition}");

    public IEnumerable<T> All<T>()
        where T : HistoryEvent => run.History.Of<T>();

    public T? Last<T>(TimeSpan at, Func<T, bool> matches)
        where T : HistoryEvent => All<T>().Where(seen => seen.At <= at && matches(seen)).OrderBy(seen => seen.At).LastOrDefault();

    public string NameOf(int id) =>
        Topology.Nodes.FirstOrDefault(node => node.Kind == NodeKind.Kafka && node.Id == id)?.Name ?? $"broker {id}";

    /// <returns>The fault, if none of the endings has followed it on that node.</returns>
    public FaultApplied? InEffect(string node, TimeSpan at, Fault fault, params Fault[] endings) => All<FaultApplied>()
        .Where(applied => applied.Node == node && applied.Effect <= at && (applied.Fault == fault || endings.Contains(applied.Fault)))
        .MaxBy(applied => applied.Effect) is { } last && last.Fault == fault ? last : null;

    public bool IsFrozen(string node, TimeSpan at) =>
        InEffect(node, at, Fault.Pause, Fault.Resume, Fault.Kill, Fault.Stop, Fault.PowerOff) is not null;

    /// <returns>Null if its process has never ended.</returns>
    public TimeSpan? LastEnd(string node, TimeSpan at) =>
        Latest(node, at, ProcessChange.Exited, Fault.Kill, Fault.Stop, Fault.PowerOff);

    public bool IsDown(string node, TimeSpan at) =>
        LastEnd(node, at) is { } end
        && !(Latest(node, at, ProcessChange.Started, Fault.Start, Fault.PowerOn) > end)
        && Last<BrokerRegistration>(at, seen => seen.Registered && seen.Since > end && NameOf(seen.Broker) == node) is null;

    /// <summary>Whether the last poll saw it ready, and was about the process that runs now.</summary>
    public bool IsReady(Node node, TimeSpan at)
    {
        HistoryEvent? poll = node.IsBroker
            ? Last<BrokerRegistration>(at, seen => seen.Broker == node.Id)
            : Last<MemberRole>(at, role => role.Node == node.Name);
        return poll is BrokerRegistration { Registered: true } or MemberRole { Mode: not (MemberMode.Silent or MemberMode.NotServing) }
            && !(poll.At < LastEnd(node.Name, at));
    }

    private TimeSpan? Latest(string node, TimeSpan at, ProcessChange change, params Fault[] faults) => All<FaultApplied>()
        .Where(applied => applied.Node == node && applied.Effect <= at && faults.Contains(applied.Fault))
        .Select(applied => (TimeSpan?)applied.Effect)
        .Append(Last<NodeProcess>(at, process => process.Node == node && process.Change == change)?.At)
        .Max();
}
