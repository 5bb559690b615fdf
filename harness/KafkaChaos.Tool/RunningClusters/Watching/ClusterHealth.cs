using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Importing;
using KafkaChaos.Probing;

namespace KafkaChaos.Tool;

/// <summary>Whether a cluster bears to be changed: one that lacks replicas already may lose the last.</summary>
internal static class ClusterHealth
{
    private const string Unhealthy = "The cluster isn't healthy, so KafkaChaos leaves it alone.";

    /// <param name="told">What the cluster says of itself.</param>
    /// <param name="bootstrap">Who was asked.</param>
    /// <exception cref="EnvironmentException">It isn't healthy; it says what is wrong.</exception>
    public static void Require(ClusterAnswers told, string bootstrap)
    {
        var offline = Partitions(told, topic => topic.Offline);
        var behind = Partitions(told, topic => topic.Behind).Except(offline).ToList();
        var wrong = new[] { (offline, "without a leader"), (behind, "with replicas that are not in sync") }.Where(one => one.Item1.Count > 0)
            .Select(one => string.Create(CultureInfo.InvariantCulture, $"{Plurals.Count(one.Item1.Count, "partition")} {one.Item2}: {Names.Some(one.Item1)}")).ToList();
        if (wrong.Count > 0)
        {
            throw new EnvironmentException(Unhealthy, bootstrap, string.Join("; ", wrong), "every partition with a leader and all replicas in sync", "fix the cluster, or wait until it has recovered, and start again");
        }
    }

    /// <summary>Where ZooKeepers are to be broken, all others must serve: one that is down already could be the one too many.</summary>
    /// <exception cref="EnvironmentException">One doesn't serve.</exception>
    public static async Task RequireEnsembleAsync(ClusterPlace cluster, CancellationToken token)
    {
        if (cluster.Nodes.All(node => cluster.ZooKeeperOf(node) is null))
        {
            return;
        }

        var members = cluster.ZooKeeper.Select(address => address.Split('/')[0]).ToList();
        var statuses = await Task.WhenAll(members.Select(member => MemberStatus.AskAsync(member, token)));
        var silent = members.Where((_, place) => statuses[place].Mode is MemberMode.Silent or MemberMode.NotServing).ToList();
        if (silent.Count > 0)
        {
            throw new EnvironmentException(Unhealthy, string.Join(", ", members), $"{Names.And(silent)} {(silent.Count == 1 ? "doesn't" : "don't")} serve, by srvr", "every ZooKeeper serves", "start it, or allow srvr in 4lw.commands.whitelist, and try again");
        }
    }

    private static List<string> Partitions(ClusterAnswers told, Func<TopicAnswer, IReadOnlyList<int>> which) =>
        [.. told.Topics.SelectMany(topic => which(topic).Select(partition => string.Create(CultureInfo.InvariantCulture, $"{topic.Name}/{partition}")))];
}
