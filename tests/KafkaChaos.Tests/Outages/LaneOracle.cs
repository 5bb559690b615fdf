using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Reports;

namespace KafkaChaos.Tests.Outages;

/// <summary>Holds the lanes of a page against the events, between each two that can change one.</summary>
internal sealed class LaneOracle(RawRun run, PageData page)
{
    // Docker and the kernel report one start or exit at slightly different times.
    private static readonly TimeSpan Blur = TimeSpan.FromMilliseconds(100);

    private static readonly (string State, Fault Fault, Fault Undo)[] Impairments =
    [
        ("cut", Fault.Isolate, Fault.Heal), ("slow", Fault.Slow, Fault.Heal), ("slow", Fault.HideName, Fault.RestoreName),
        ("held", Fault.StallDisk, Fault.ReleaseDisk), ("held", Fault.SlowDisk, Fault.ReleaseDisk),
        ("full", Fault.FillDisk, Fault.Empty),
    ];

    public IEnumerable<string> Contradictions() =>
        from at in Moments()
        from lane in Lanes(at)
        where !lane.IsTrue
        group at by (lane.Name, lane.Drawn) into wrong
        select $"{wrong.Key} at {wrong.First().TotalSeconds} s";

    private IEnumerable<TimeSpan> Moments()
    {
        HistoryEvent[] events =
        [
            .. run.All<FaultRequested>(), .. run.All<NodeProcess>(), .. run.All<MemberRole>(), .. run.All<BrokerRegistration>(),
            .. run.All<ControllerSeen>(), .. run.All<PartitionState>(), .. run.All<ReplicaAssignment>(), .. run.All<PhaseBegan>(),
            .. run.All<ServiceProcess>(), .. run.All<ServiceFault>(),
        ];
        var cleanup = run.All<PhaseBegan>().FirstOrDefault(began => began.Phase == Phase.CleaningUp)?.At;
        var times = events.Select(seen => seen.At).Concat(run.All<FaultApplied>().Select(applied => applied.Effect))
            .Where(at => !(at > cleanup))
            .Order()
            .ToList();
        return times.Zip(times.Skip(1)).Where(gap => gap.Second - gap.First > Blur).Select(gap => (gap.First + gap.Second) / 2);
    }

    private IEnumerable<(string Name, object? Drawn, bool IsTrue)> Lanes(TimeSpan at)
    {
        var now = at.TotalMilliseconds;
        foreach (var node in run.Topology.Nodes)
        {
            var drawn = page.States[node.Name].LastOrDefault(change => change.At <= now);
            yield return (node.Name, drawn, IsTrueOfNode(node, drawn?.State ?? "off", at));
        }

        foreach (var partition in page.Partitions)
        {
            var drawn = partition.States.LastOrDefault(change => change.At <= now);
            yield return (partition.Name, drawn, IsTrueOfPartition(partition.Name, drawn, at));
        }

        foreach (var instance in run.All<ServiceProcess>().Select(process => process.Instance).Distinct())
        {
            var drawn = page.Service!.Instances.Single(lane => lane.Name == instance).States.LastOrDefault(change => change.At <= now);
            var last = run.Last<ServiceProcess>(at, process => process.Instance == instance && process.Change <= ServiceChange.Exited);
            yield return (instance, drawn, (drawn is { State: not "dead" }) == (last?.Change == ServiceChange.Started));
        }

        if (page.Quorum.LastOrDefault(change => change.At <= now) is { Node: { } leader } term)
        {
            var role = run.Last<MemberRole>(at, seen => seen.Node == leader);
            var leads = role is { Mode: MemberMode.Leader or MemberMode.Standalone } && role.Epoch == term.Epoch;
            yield return ("quorum", term, leads && Acts(leader, at));
        }

        if (!run.Topology.IsKRaft)
        {
            var drawn = page.Controller.LastOrDefault(change => change.At <= now);
            yield return ("controller", drawn, drawn?.Node == ControllerAt(at));
        }
    }

    private string? ControllerAt(TimeSpan at) =>
        run.Last<ControllerSeen>(at, _ => true) is { Broker: { } id } seen
        && Acts(run.NameOf(id), at)
        && !(run.LastEnd(run.NameOf(id), at) > seen.At)
            ? run.NameOf(id)
            : null;

    private bool Acts(string node, TimeSpan at) => !run.IsDown(node, at) && !run.IsFrozen(node, at);

    private bool IsTrueOfNode(Node node, string state, TimeSpan at)
    {
        var name = node.Name;
        var powerOn = run.Last<FaultRequested>(at, request => request.Fault == Fault.PowerOn && request.Nodes.Contains(name));
        var isDark = run.InEffect(name, at, Fault.PowerOff) is { } off && !(powerOn?.At > off.Effect);
        var impairments = Impairments.Where(kind => run.InEffect(name, at, kind.Fault, kind.Undo) is not null).ToList();
        return state switch
        {
            _ when isDark => state == "dark",
            _ when run.IsDown(name, at) => state is "dead" or "damaged",
            _ when run.IsFrozen(name, at) => state == "frozen",
            "off" => run.Last<NodeProcess>(at, process => process.Node == name) is null && !run.IsReady(node, at),
            "starting" or "idle" => !run.IsReady(node, at),

            // In older formats, the end of a process released its disk.
            "up" => run.IsReady(node, at) && impairments.TrueForAll(kind => kind.State == "held" && run.LastEnd(name, at) is not null),
            _ => impairments.Exists(kind => kind.State == state),
        };
    }

    private bool IsTrueOfPartition(string name, CopyChange? drawn, TimeSpan at)
    {
        var state = run.Partitions[name].LastOrDefault(seen => seen.At <= at);
        if (state is null || drawn is null)
        {
            return state is null && drawn is null;
        }

        if (run.Last<ReplicaAssignment>(at, seen => seen.Partition == state.Partition && seen.Topic == state.Topic) is { Replicas: [] })
        {
            return drawn.Outage == "not in the metadata";
        }

        var leader = run.NameOf(state.Leader);
        var acting = state.InSync.Where(broker => Acts(run.NameOf(broker), at)).ToHashSet();
        var ready = run.Topology.Brokers.Where(broker => acting.Contains(broker.Id) && run.IsReady(broker, at)).ToList();
        var isCut = run.InEffect(leader, at, Fault.Isolate, Fault.Heal) is { } cut
            && run.All<FaultRequested>().Any(request => request.Step == cut.Step && request.From?.Contains(Peers.Clients) == true);
        var isOutageTrue = drawn.Outage switch
        {
            null => acting.Contains(state.Leader),
            "no leader" => state.Leader < 0,
            "leader is down" => run.IsDown(leader, at),
            "leader is frozen" => run.IsFrozen(leader, at),
            "leader is starting" => acting.Contains(state.Leader) && !ready.Exists(broker => broker.Name == leader),
            _ => false,
        };
        return isOutageTrue
            && drawn.Leader == state.Leader
            && (drawn.Cut is not null) == isCut
            && acting.IsSupersetOf(drawn.InSync)
            && ready.TrueForAll(broker => drawn.InSync.Contains(broker.Id));
    }
}
