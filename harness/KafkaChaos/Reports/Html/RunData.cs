using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Reports;

/// <summary>Makes the data of a run's page from what was recorded.</summary>
internal static class RunData
{
    /// <summary>So many partitions get a row.</summary>
    private const int MostPartitions = 12;

    private static readonly TimeSpan Shortest = TimeSpan.FromSeconds(1);

    // A quorum that writes nothing for less than half a second is not told.
    private const long LeastWithoutQuorum = 500;

    /// <param name="trial">As it was judged.</param>
    /// <param name="most">So many partitions, the worst of all.</param>
    public static PageData Of(Trial trial, int most = MostPartitions)
    {
        var (topology, history) = (trial.Scenario.Topology, trial.History);
        // An axis of no length cannot be drawn.
        var last = history.Of<RunEnded>().LastOrDefault()?.At ?? history.Began(Phase.CleaningUp) ?? history.Latest;
        var end = last < Shortest ? Shortest : last;
        var began = history.Began(Phase.Load) ?? history.Began(Phase.WarmingUp) ?? TimeSpan.Zero;
        var load = new Stretch(FaultBands.Milliseconds(began), FaultBands.Milliseconds(history.Began(Phase.FinalRead) ?? end));
        var parts = new Buckets(load.From, load.To);
        var buckets = new LoadBuckets(trial, parts);

        // A write through any session proves a quorum, so one that lost its connection shows no outage.
        var tries = history.Of<QuorumWrite>().Where(write => write.At >= began).ToList();
        var writes = tries.Where(write => write.Outcome == Outcome.Ok).Select(write => FaultBands.Milliseconds(write.At)).Order().ToList();
        return new PageData(
            FaultBands.Milliseconds(end),
            load,
            Sites(topology),
            NodeCourse.All(topology, history, end),
            FaultBands.Of(topology, history, end),
            [.. Changes(history.Of<MemberRole>().Where(role => role.Mode is MemberMode.Leader or MemberMode.Standalone).Select(role => new LeaderChange(FaultBands.Milliseconds(role.At), role.Node, role.Epoch)))],
            writes.Count == 0 ? [] : Stretches.Of(writes, load.From, FaultBands.Milliseconds((tries.FindLast(write => write.Session is null) ?? tries[^1]).At), LeastWithoutQuorum),
            topology.IsKRaft ? [] : [.. Changes(history.Of<ControllerSeen>().Select(one => new LeaderChange(FaultBands.Milliseconds(one.At), topology.Brokers.FirstOrDefault(broker => broker.Id == one.Broker)?.Name, one.Epoch)))],
            buckets.Silent,
            Partitions(trial, buckets, most),
            topology.Topics.Sum(topic => topic.Partitions),
            buckets.Series,
            ClientBuckets.Readers(history, parts),
            ClientBuckets.Transactions(history, parts));
    }

    private static List<SitePlan> Sites(Topology topology) =>
        [.. topology.Zones.GroupBy(zone => zone.Domain).Select(site => new SitePlan(site.Key, [.. site.Select(zone => new ZonePlan(zone.Name, [.. topology.Nodes.Where(node => node.Zone == zone.Name).Select(Plan)]))]))];

    private static NodePlan Plan(Node node) => new(node.Name, node.Role switch
    {
        NodeRole.Voter or NodeRole.Observer => "zookeeper",
        var role => role.ToString().ToLowerInvariant(),
    }, node.Id);

    private static IEnumerable<LeaderChange> Changes(IEnumerable<LeaderChange> all)
    {
        LeaderChange? last = null;
        foreach (var one in all.OrderBy(one => one.At))
        {
            if (last is null || (one.Node, one.Epoch) != (last.Node, last.Epoch))
            {
                yield return last = one;
            }
        }
    }

    private static List<PartitionCourse> Partitions(Trial trial, LoadBuckets buckets, int most)
    {
        var states = trial.History.Of<PartitionState>().ToLookup(one => (one.Topic, one.Partition));
        var all = Timeline.Of(trial).Partitions.Select(partition => Course(partition, states[(partition.Topic, partition.Partition)], buckets)).ToList();
        return all.Count <= most ? all
            : [.. all.OrderByDescending(one => one.Lost).ThenByDescending(one => one.Stalled.Select(gap => gap.To - gap.From).DefaultIfEmpty().Max()).Take(most)];
    }

    private static PartitionCourse Course(PartitionName partition, IEnumerable<PartitionState> states, LoadBuckets buckets)
    {
        var own = buckets.Of(partition.ToString());
        var lost = own?.Lost.Sum() ?? 0;
        return new PartitionCourse(
            partition.ToString(),
            partition.Replicas ?? [],
            [.. states.Select(state => new CopyChange(FaultBands.Milliseconds(state.At), state.Leader, [.. state.InSync.Order()]))],
            buckets.StalledOf(partition.ToString()),
            own?.Acked.Sum() ?? 0,
            lost,
            lost > 0 ? own!.Acked : null,
            lost > 0 ? own!.Lost : null);
    }
}
