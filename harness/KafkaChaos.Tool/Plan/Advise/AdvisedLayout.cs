using System.Globalization;
using static KafkaChaos.Scenarios.YamlEdit;

namespace KafkaChaos.Tool;

/// <summary>Writes a layout anew with the nodes, replicas and settings of a target. Everything else stays.</summary>
internal static class AdvisedLayout
{
    private const string Machines = "machines";
    private const string Racks = "racks";

    /// <returns>The text of a topology's own file.</returns>
    public static string Of(Layout layout, TargetLayout target)
    {
        var result = target.Result;

        // These name today's nodes.
        var advised = Without(layout.Topology, DeploymentReader.Key, TeamNames.Key, Machines, SpareNodes.Key);
        advised = Keep(advised, "zookeeper", key => key is not ("groups" or "weights") || result.ZooKeeper!.Groups.Count > 0);
        advised = Keep(advised, "kafka", key => key != Racks || !result.Kafka!.Racks);
        advised = WithSites(WithNodes(advised, result), result.Zones.Except(layout.Read().Zones));
        foreach (var (name, value) in result.Kafka?.Settings.Except(target.Today.Kafka!.Settings) ?? [])
        {
            advised = Put(advised, YamlScalar.Of(value), "kafka", "settings", name);
        }

        var topics = result.Topics.Concat(result.OwnTopics).ToList();
        advised = Keep(advised, "topics", topics.Select(topic => topic.Name).ToHashSet().Contains);
        advised = topics.Aggregate(advised, WithReplicas);
        var written = ScenarioReader.ReadTopologyText(YamlText.Of(advised), "").Topology;
        return YamlText.Of(written is null ? advised : WithPlaces(advised, result, written));
    }

    private static YamlMap WithNodes(YamlMap topology, Topology result)
    {
        var zones = Map(null);
        foreach (var zone in result.Zones)
        {
            var counts = result.Nodes.Where(node => node.Zone == zone.Name).CountBy(node => ZoneReader.KeyOf(node.Role));
            zones = Put(zones, WithNumbers(Map(null), [.. counts.Select(role => (role.Key, role.Value))]), zone.Name);
        }

        var named = result.Nodes.Where(HasTeamName).Select(node => (node.Zone, node.Role, node.Name)).ToList();
        var counted = Put(topology, zones, "zones");
        return named.Count == 0 ? counted : Put(counted, TeamNames.Write(named), TeamNames.Key);
    }

    // Where sites are named, a further zone needs one, too.
    private static YamlMap WithSites(YamlMap topology, IEnumerable<Zone> further) =>
        Array.Find(["sites", "domains"], key => ValueOf(topology, key) is not null) is { } sites
            ? further.Aggregate(topology, (sum, zone) => Put(sum, List([Name(zone.Name)]), sites, zone.Domain))
            : topology;

    private static YamlMap WithReplicas(YamlMap topology, TopicLayout topic)
    {
        var written = WithNumbers(
            Without(Map(ValueOf(ValueOf(topology, "topics"), topic.Name)), "placement", "observers"),
            [("partitions", topic.Partitions), ("replication", topic.Replication), ("min.insync.replicas", topic.MinInsyncReplicas)]);
        var clean = topic.UncleanElections == false ? Put(written, YamlScalar.Of("false"), "settings", CleanElections.Setting) : written;
        return Put(topology, clean, "topics", topic.Name);
    }

    // Machines, racks and placements name nodes, and a counted node gets its name only when the file is read.
    private static YamlMap WithPlaces(YamlMap topology, Topology result, Topology written)
    {
        var counted = written.Nodes.ToLookup(node => (node.Zone, node.Role), node => node.Name);
        var names = result.Nodes.OrderBy(node => !HasTeamName(node))
            .GroupBy(node => (node.Zone, node.Role), node => node.Name)
            .SelectMany(alike => alike.Zip(counted[alike.Key]))
            .ToDictionary();
        foreach (var machine in result.Nodes.Where(node => node.Machine is not null).GroupBy(node => node.Machine!, node => node.Name))
        {
            topology = Put(topology, ListOf(machine), Machines, machine.Key);
        }

        foreach (var rack in result.Kafka is { RackNames.Count: > 0 } ? result.Brokers.GroupBy(result.RackOf, node => node.Name) : [])
        {
            topology = Put(topology, ListOf(rack), "kafka", Racks, rack.Key);
        }

        // Kafka's own rule is enough if each site is one rack.
        var hasRackPerSite = result.Brokers.DistinctBy(result.RackOf).Count() == result.Brokers.DistinctBy(result.DomainOf).Count();
        var placed = result.Topics.Concat(result.OwnTopics).Where(topic => topic.Placement is not null && !hasRackPerSite);
        return placed.Aggregate(topology, (sum, topic) => Put(sum, List(topic.Placement!.Select(ListOf)), "topics", topic.Name, "placement"));

        YamlList ListOf(IEnumerable<string> nodes) => List(nodes.Select(node => Name(names[node])));
    }

    private static bool HasTeamName(Node node) => node.Name != node.HostName;

    private static YamlMap WithNumbers(YamlMap map, (string Key, int Value)[] numbers) => numbers.Aggregate(
        map, (sum, number) => Put(sum, YamlScalar.Of(number.Value.ToString(CultureInfo.InvariantCulture)), number.Key));
}
