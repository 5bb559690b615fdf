using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>Why acknowledged records are gone, in a sentence for those that went in the same way, and what would have kept them.</summary>
internal sealed class LossReasons(Trial trial, Timeline timeline)
{
    private readonly Dictionary<(int Step, bool Led, bool ByAll, bool Whole), (List<LossCause> Causes, long Records)> _alike = [];
    private long _all;

    /// <summary>Of records that were at an offset and are there no more.</summary>
    /// <param name="trial">As it was judged.</param>
    /// <param name="gone">Where, since when, and whether every in-sync replica had it.</param>
    public static Reason? Of(Trial trial, IEnumerable<(PartitionLog Log, TimeSpan At, bool ByAll)> gone)
    {
        var (timeline, causes) = (Timeline.Of(trial), new LossCauses(trial, Timeline.Of(trial)));
        var reasons = new LossReasons(trial, timeline);
        foreach (var (log, at, byAll) in gone)
        {
            reasons.Add(causes.Of(log, at, byAll), byAll);
        }

        return reasons.Most();
    }

    /// <param name="cause">How it went; null where nothing explains it.</param>
    /// <param name="byAll">Whether every in-sync replica had acknowledged it.</param>
    public void Add(LossCause? cause, bool byAll)
    {
        _all++;
        if (cause is not null)
        {
            var key = (cause.Fault.Step, cause.Successor is not null, byAll, IsWhole(cause));
            var (causes, records) = _alike.GetValueOrDefault(key, ([], 0));
            if (causes.Count == 0 || (!ReferenceEquals(causes[^1], cause) && !causes.Exists(one => ReferenceEquals(one, cause))))
            {
                causes.Add(cause);
            }

            _alike[key] = (causes, records + 1);
        }
    }

    /// <summary>Of the way in which most went; null where nothing explains any.</summary>
    public Reason? Most()
    {
        if (_alike.Count == 0)
        {
            return null;
        }

        var (key, (causes, records)) = _alike.MaxBy(one => one.Value.Records);
        var reason = key switch
        {
            { Led: false, Whole: true } => OfAllCopies(causes),
            { Led: false } => OfFewInSync(causes[0], key.ByAll || causes[0].Holders.Count > 1),
            { ByAll: false } => new($"With acks=1, only the leader has to have a record. {Broker(causes[0].Successor)} took over {Where(causes)} at {FindingText.Seconds(causes[0].At)} without {(records == 1 ? "it" : "them")}.", "Use acks=all."),
            _ => OfSuccessor(causes),
        };
        return records == _all ? reason : reason with { Cause = $"{reason.Cause} This explains {FindingText.Count(records)} of the {FindingText.Count(_all)}." };
    }

    private static bool IsWhole(LossCause cause) => cause.Holders.Count >= (cause.Partition.Replicas?.Count ?? cause.Partition.Replication);

    private Reason OfAllCopies(List<LossCause> causes)
    {
        var holders = causes.SelectMany(cause => cause.Holders).Distinct().ToList();
        var copies = causes.Select(cause => cause.Holders.Count).Distinct().ToList() switch
        {
            [1] => "The only copy",
            [2] => "Both copies",
            [var same] => $"All {same} copies",
            _ => "All copies",
        };
        var (at, gone) = (causes.Max(cause => cause.At), Gone(causes.Max(cause => cause.At)));
        var wiped = FaultOf(causes[0]) == Fault.Wipe;
        var every = timeline.Partitions.All(partition => partition.Replicas?.All(holders.Contains) == true);
        var (which, where) = (every ? "every partition" : Names.Some([.. causes.Select(cause => cause.Partition.ToString()).Distinct()]), holders.ConvertAll(timeline.NameOf));
        var times = where.Select(node => Taken(at).LastOrDefault(one => one.Node == node)).OfType<FaultApplied>().OrderBy(one => one.Effect).ToList();
        var cure = new Cures(trial.Scenario.Topology, trial.Scenario.Load!.StrictestAcks, gone).OfRecords(wiped);
        return times.Select(one => one.Step).Distinct().Skip(1).Any()
            ? new($"{copies} of {which} went one after the other: {FindingText.List(times.Select(one => $"{one.Node} at {FindingText.Seconds(one.Effect)} ({FindingText.Fault(one.Fault)})"))}.", cure)
            : new($"{copies} of {which} {(copies.StartsWith("The", StringComparison.Ordinal) ? "was" : "were")} {Place(where, gone)}, which lost {(wiped ? "all data" : "power")} at {FindingText.Seconds(at)}.", cure);
    }

    private Reason OfFewInSync(LossCause cause, bool byAll)
    {
        var (holders, replicas) = (Names.And(cause.Holders.Select(timeline.NameOf)), cause.Partition.Replicas?.Count ?? cause.Partition.Replication);
        var more = cause.Holders.Count + 1;
        return new(
            $"Only {holders} had {(byAll ? "them" : "them yet")} when {(cause.Holders.Count == 1 ? "it" : "they")} lost {(FaultOf(cause) == Fault.Wipe ? "all data" : "power")} at {FindingText.Seconds(cause.At)}. {(byAll ? "The other replicas were out of sync." : "acks=1 does not wait for the other replicas.")}",
            !byAll ? "Use acks=all." : more <= replicas && trial.Scenario.Topology.Topics.First(topic => topic.Name == cause.Partition.Topic).MinimumThatCounts < more ? $"Set min.insync.replicas to {more}." : null);
    }

    private Reason OfSuccessor(List<LossCause> causes)
    {
        var cause = causes[0];
        var (who, when) = (Broker(cause.Successor), FindingText.Seconds(cause.At));
        return Taken(cause.At).LastOrDefault(one => one.Node == who) is { } taken
            ? new($"{who} lost them at {FindingText.Seconds(taken.Effect)} ({FindingText.Fault(taken.Fault)}), and led {Where(causes)} again from {when} on.")
            : Trials.SettingsOf(trial.Scenario, trial.History).HasUncleanElections
            ? new($"{who} became the leader of {Where(causes)} at {when} without them. unclean.leader.election.enable lets a replica lead that is out of sync.", "Set unclean.leader.election.enable to false.")
            : new($"{who} became the leader of {Where(causes)} at {when}, but was not in the in-sync set that had acknowledged them.");
    }

    /// <summary>As a place where all of it was lost, or else by the brokers' names.</summary>
    private string Place(IReadOnlyList<string> brokers, HashSet<string> gone)
    {
        var (topology, nodes) = (trial.Scenario.Topology, brokers.Select(trial.Scenario.Topology.NodeNamed).ToList());
        var (zones, sites) = (nodes.Select(node => node.Zone).Distinct().ToList(), nodes.Select(topology.DomainOf).Distinct().ToList());
        return zones.Count == 1 && topology.Nodes.Where(node => node.Zone == zones[0]).All(node => gone.Contains(node.Name)) ? $"in zone {zones[0]}"
            : sites.Count == 1 && topology.Nodes.Where(node => topology.DomainOf(node) == sites[0]).All(node => gone.Contains(node.Name)) ? $"in site {sites[0]}"
            : $"on {Names.And(brokers)}";
    }

    private HashSet<string> Gone(TimeSpan at) => [.. Taken(at).Select(one => one.Node)];

    private IEnumerable<FaultApplied> Taken(TimeSpan at) => trial.History.Of<FaultApplied>().Where(one => one.Fault.TakesData() && one.Effect <= at + Timeline.ClockTolerance);

    private Fault FaultOf(LossCause cause) => trial.History.Of<FaultRequested>().First(one => one.Step == cause.Fault.Step).Fault;

    private string Broker(int? id) => timeline.NameOf(id!.Value);

    private static string Where(List<LossCause> causes) => Names.Some([.. causes.Select(cause => cause.Partition.ToString())]);
}
