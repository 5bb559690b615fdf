using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>How long nodes took to start in a run, which says how long they may take after a fault.</summary>
internal static class Starts
{
    // After a kill a log is looked through, and records that others wrote are fetched.
    private const int Times = 3;

    private static readonly TimeSpan Least = TimeSpan.FromSeconds(5);

    /// <summary>The settings with the longest starts that the run's own speak for; never longer than without them.</summary>
    public static ClusterSettings Measured(ClusterSettings settings, Topology topology, History history)
    {
        var roles = history.Of<MemberRole>().Where(role => role.Mode is not (MemberMode.Silent or MemberMode.NotServing)).ToLookup(role => role.Node, role => role.At);
        var registrations = history.Of<BrokerRegistration>().Where(one => one.Registered).ToLookup(one => one.Broker, one => one.At);
        var started = history.Of<NodeProcess>().Where(one => one.Change == ProcessChange.Started).ToLookup(one => one.Node, one => one.At);
        return settings with
        {
            MemberStart = Allowed(settings.MemberStart, topology.Members.SelectMany(node => Took(node, roles[node.Name]))),
            BrokerStart = Allowed(settings.BrokerStart, topology.Brokers.SelectMany(node => Took(node, registrations[node.Id]))),
            Measured = started.Count > 0 ? $", {Times} times the fastest of this run" : "",
        };

        IEnumerable<TimeSpan> Took(Node node, IEnumerable<TimeSpan> ready) =>
            started[node.Name].SelectMany(at => ready.Where(one => one > at).Take(1), (at, one) => one - at);
    }

    private static TimeSpan Allowed(TimeSpan most, IEnumerable<TimeSpan> took) =>
        took.Select(time => Times * time).Select(time => time > Least ? time : Least).Append(most).Min();
}
