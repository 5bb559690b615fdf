using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Reports;

/// <summary>The faults of a run as its time axis shows them.</summary>
internal static class FaultBands
{
    public static IReadOnlyList<FaultBand> Of(Topology topology, History history, TimeSpan end)
    {
        var applied = history.Of<FaultApplied>().ToList();
        var requests = history.Of<FaultRequested>().Where(one => !one.Fault.IsUndo() && one.Nodes.Count > 0).DistinctBy(one => one.Step);
        return [.. requests.Select(request => Of(topology, history, request, applied, end)).OfType<FaultBand>().OrderBy(band => band.From)];
    }

    /// <summary>Null where it took no effect.</summary>
    private static FaultBand? Of(Topology topology, History history, FaultRequested request, List<FaultApplied> applied, TimeSpan end)
    {
        var own = applied.FindAll(one => one.Step == request.Step && one.Fault == request.Fault);
        if (own.Count == 0)
        {
            return null;
        }

        var from = request.Fault.Returns() ? request.At : own.Min(one => one.Effect);
        var back = request.Nodes.Select(node => applied.Find(one => one.Node == node && one.Seen > from && FaultSpan.Ends(history, one, request))?.Effect).ToList();
        var isOver = !back.Contains(null);
        var kind = FaultKind.Of(request.Fault);
        var place = PlaceOf(topology, request.Nodes);
        return new FaultBand(kind.Key, place ?? FindingText.List(request.Nodes), Deed(topology, kind, request, isPlural: place is null && request.Nodes.Count > 1), request.Nodes, Milliseconds(request.Fault.Returns() ? from : own.Max(one => one.Effect)), Milliseconds(isOver ? back.Max()!.Value : end)) { Asked = Milliseconds(request.At), IsOver = isOver };
    }

    /// <summary>The thing that these nodes are all of: a site, a zone or the cluster; null where they are of none.</summary>
    private static string? PlaceOf(Topology topology, IReadOnlyCollection<string> nodes)
    {
        var domains = topology.Zones.GroupBy(zone => zone.Domain).Where(group => group.Count() > 1 || group.Single().Name != group.Key).Select(group => (NameOf("Site", group.Key), Within(zone => zone.Domain == group.Key)));
        var zones = topology.Zones.Select(zone => (NameOf("Zone", zone.Name), Within(other => other == zone)));
        return domains.Concat(zones).Append(("The whole cluster", Within(_ => true))).Where(place => place.Item2.Count > 1 && place.Item2.SetEquals(nodes)).Select(place => place.Item1).FirstOrDefault();

        HashSet<string> Within(Func<Zone, bool> isIn) => [.. topology.Zones.Where(isIn).SelectMany(zone => topology.Nodes.Where(node => node.Zone == zone.Name)).Select(node => node.Name)];
    }

    public static long Milliseconds(TimeSpan time) => (long)Math.Round(time.TotalMilliseconds);

    // Some call it site-east.
    private static string NameOf(string kind, string name) => name.StartsWith(kind, StringComparison.OrdinalIgnoreCase) ? name : $"{kind} {name}";

    private static string Deed(Topology topology, FaultKind kind, FaultRequested request, bool isPlural)
    {
        var done = request.Others is null ? kind.Done : FaultKind.Of(Fault.Isolate).Done;
        var from = request switch
        {
            { Others: { } others } when PlaceOf(topology, others) is { } place => $" from {char.ToLowerInvariant(place[0])}{place[1..]}",
            { Others: { } others } => $" from {FindingText.List(others)}",
            { From: { } peers } when !peers.Contains(Peers.All) && peers.Distinct().Count() < FaultOptions.Isolation.Every.Count =>
                $" from {FindingText.List(peers.Select(NameOf))}",
            _ => "",
        };
        return (isPlural ? Plural(done) : done) + from;
    }

    private static string Plural(string done) => done.Split(' ', 2) switch
    {
        ["was", var rest] => $"were {rest}",
        ["is", var rest] => $"are {rest}",
        ["has", var rest] => $"have {rest}",
        _ => done,
    };

    private static string NameOf(Peers peers) => peers switch
    {
        Peers.Nodes => "other nodes",
        Peers.ZooKeeper => "ZooKeeper",
        _ => "clients",
    };
}
