using System.Globalization;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>What the brokers' own settings say against a plan, for whoever has to agree to it.</summary>
internal static class LayoutWarnings
{
    /// <param name="cluster">What the brokers say.</param>
    /// <param name="brokers">With the zones that the file gives them.</param>
    /// <param name="down">The sets of brokers that are down at the same time at some point.</param>
    public static IReadOnlyList<string> Of(
        ClusterAnswers cluster, IEnumerable<Node> brokers, IEnumerable<IReadOnlySet<int>> down) =>
        [.. OfControllers(cluster, down), .. OfRacks(cluster, brokers)];

    private static IEnumerable<string> OfControllers(ClusterAnswers cluster, IEnumerable<IReadOnlySet<int>> down)
    {
        var listed = cluster.Brokers
            .SelectMany(broker => MemberLists.Voters(broker.Settings?.GetValueOrDefault("controller.quorum.voters")))
            .Select(voter => voter.Id)
            .ToHashSet();

        // A dynamic quorum lists no voters, but each broker says whether it is one.
        var combined = cluster.Brokers
            .Where(broker => PropertiesReader.RoleOf(broker.Settings?.GetValueOrDefault("process.roles")) == NodeRole.Combined)
            .Select(broker => Text(broker.Id));
        var voters = listed.Count > 0 ? listed : [.. combined];
        var lost = down.Select(brokers => brokers.Select(Text).Count(voters.Contains)).DefaultIfEmpty(0).Max();
        var left = voters.Count - lost;
        if (lost > 0 && left < Quorum.Majority(voters.Count))
        {
            var unless = listed.Count > 0 ? "" : ", unless there are controllers that aren't brokers";
            yield return $"Meanwhile, KRaft's controllers have no quorum{unless}: {Names.Left(left, voters.Count)}.";
        }
    }

    private static IEnumerable<string> OfRacks(ClusterAnswers cluster, IEnumerable<Node> brokers)
    {
        var places = (from node in brokers
                      join broker in cluster.Brokers on node.Id equals broker.Id
                      where broker.Rack is not null
                      select (node.Zone, Rack: broker.Rack!)).Distinct().Order().ToList();
        foreach (var racks in places.GroupBy(place => place.Zone, place => place.Rack).Where(racks => racks.Count() > 1))
        {
            yield return $"Zone {racks.Key} has brokers of the racks {Names.Zones(racks)}, "
                + "so Kafka may put several replicas of a partition there.";
        }

        foreach (var zones in places.GroupBy(place => place.Rack, place => place.Zone).Where(zones => zones.Count() > 1))
        {
            yield return $"The brokers of rack {zones.Key} are in the zones {Names.Zones(zones)}. "
                + "Check the zones under cluster.nodes.";
        }
    }

    private static string Text(int id) => id.ToString(CultureInfo.InvariantCulture);
}
