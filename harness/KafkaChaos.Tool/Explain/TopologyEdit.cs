using System.Globalization;
using static KafkaChaos.Scenarios.YamlEdit;

namespace KafkaChaos.Tool.Explain;

/// <summary>Writes the difference between two topologies into the text of the first, and leaves the rest as it is.</summary>
internal sealed class TopologyEdit(Topology before, Topology after)
{
    private const string Zones = "zones";
    private const string Settings = "settings";

    /// <summary>Changes the settings below a key that differ.</summary>
    public static YamlMap WithSettings(YamlMap owner, IReadOnlyDictionary<string, string> old, IReadOnlyDictionary<string, string> now)
    {
        var changed = now.Where(setting => old.GetValueOrDefault(setting.Key) != setting.Value);
        var kept = Keep(owner, Settings, name => now.ContainsKey(name) || !old.ContainsKey(name));
        return changed.Aggregate(kept, (map, setting) => Set(map, Settings, all => Put(Map(all), setting.Key, setting.Value)));
    }

    public static YamlMap Put(YamlMap map, string key, string value) => Set(map, key, _ => YamlScalar.Of(value));

    /// <param name="root">A scenario with its topology in place. Its steps call nodes as the second topology does.</param>
    public YamlMap Apply(YamlMap root)
    {
        var topology = Map(ValueOf(root, "topology"));
        var named = Map(ValueOf(topology, Zones)).Entries
            .SelectMany(zone => Map(ValueOf(zone.Value, ZoneReader.Nodes.Name)).Entries)
            .ToDictionary(node => node.Key.Value, node => node.Value);
        topology = WithSoftware(after.Topics.Aggregate(WithNodes(WithMachines(topology), named), WithTopic));
        var counted = Counted(topology, named);

        // The team's name follows its node. A generated one tells the node's place, so it may have changed.
        var names = counted.Where(node => node.Known.HostName != node.Name).ToDictionary(node => node.Known.HostName, node => node.Name);
        var renamed = (YamlMap)Rename(Set(root, "topology", _ => topology), names);
        var shown = TeamNames.Write(counted.Select(node => (node.Known.Zone, node.Known.Role, node.Name)));
        return ValueOf(topology, TeamNames.Key) is null ? renamed : YamlEdit.Put(renamed, shown, "topology", TeamNames.Key);
    }

    private YamlMap WithMachines(YamlMap topology)
    {
        var placed = after.Nodes.Where(node => node.Machine is not null).ToList();
        if (placed.Count == before.Nodes.Count(node => node.Machine is not null))
        {
            return topology;
        }

        var machines = placed.GroupBy(node => node.Machine!, node => Name(node.Name))
            .Aggregate(Map(null), (map, machine) => Set(map, machine.Key, _ => List(machine)));
        return placed.Count == 0 ? Without(topology, "machines") : Set(topology, "machines", _ => machines);
    }

    private YamlMap WithNodes(YamlMap topology, Dictionary<string, YamlNode> named)
    {
        var sitesKey = topology.Entries.Select(entry => entry.Key.Value).FirstOrDefault(key => key is "sites" or "domains");
        foreach (var zone in after.Zones.Except(before.Zones).Where(_ => sitesKey is not null))
        {
            topology = Set(topology, sitesKey!, sites => Set(Map(sites), zone.Domain, _ => List([Name(zone.Name)])));
        }

        var zones = Map(ValueOf(topology, Zones));
        foreach (var node in after.Nodes.Where(IsNewcomer))
        {
            if (before.Nodes.FirstOrDefault(old => old.Name == node.Name) is { } moved)
            {
                zones = Set(zones, moved.Zone, zone => Remove(Map(zone), moved));
            }

            zones = Set(zones, node.Zone, zone => Add(Map(zone), node));
        }

        return Set(topology, Zones, _ => zones);

        YamlMap Remove(YamlMap zone, Node node) => named.ContainsKey(node.HostName)
            ? Keep(zone, ZoneReader.Nodes.Name, name => name != node.HostName)
            : Count(zone, node, -1);

        YamlMap Add(YamlMap zone, Node node) => named.TryGetValue(node.HostName, out var text)
            ? Set(zone, ZoneReader.Nodes.Name, nodes => Set(Map(nodes), node.HostName, _ => text))
            : Count(zone, node, 1);
    }

    // A zone counts its nodes of a role, or lists the ids that they have in the team's cluster.
    private YamlMap Count(YamlMap zone, Node node, int more)
    {
        var key = ZoneReader.KeyOf(node.Role);
        if (ValueOf(zone, key) is YamlList ids)
        {
            var id = node.ExistingId ?? before.Nodes.Max(other => other.ExistingId) + node.Id;
            var items = more > 0 ? [.. ids.Items, YamlScalar.Of($"{id}")] : ids.Items.SkipLast(1).ToList();
            return items.Count == 0 ? Without(zone, key) : Set(zone, key, _ => List(items));
        }

        var count = more + (ValueOf(zone, key) is YamlScalar number ? int.Parse(number.Value, CultureInfo.InvariantCulture) : 0);
        return count == 0 ? Without(zone, key) : Put(zone, key, $"{count}");
    }

    private bool IsNewcomer(Node node) => !before.Nodes.Any(old => old.Name == node.Name && old.Zone == node.Zone);

    /// <summary>The counted nodes, in the order of the text, with the names that they have there.</summary>
    private List<(Node Known, string Name)> Counted(YamlMap topology, Dictionary<string, YamlNode> named)
    {
        var reading = new Reading("") { OnlyPlanned = true };
        new TopologyReader().Read(Set(Map(null), Zones, _ => ValueOf(topology, Zones)!), "", reading);
        var written = (reading.Places?.Nodes ?? [])
            .Where(node => !named.ContainsKey(node.HostName)).ToLookup(node => (node.Zone, node.Role));
        return after.Nodes.Where(node => !named.ContainsKey(node.HostName))
            .GroupBy(node => (node.Zone, node.Role))
            .SelectMany(alike => alike.OrderBy(IsNewcomer).Zip(written[alike.Key]))
            .Select(node => (node.First, node.First.Name == node.First.HostName ? node.Second.Name : node.First.Name))
            .ToList();
    }

    private static YamlNode Rename(YamlNode node, Dictionary<string, string> names) => node switch
    {
        YamlMap map => map with { Entries = [.. map.Entries.Select(entry => entry with { Value = Rename(entry.Value, names) })] },
        YamlList list => list with { Items = [.. list.Items.Select(item => Rename(item, names))] },
        YamlScalar text => text with
        {
            Value = string.Join(' ', text.Value.Split(' ').Select(word => names.GetValueOrDefault(word, word))),
        },
        _ => node,
    };

    private YamlMap WithTopic(YamlMap topology, TopicLayout topic)
    {
        var old = before.Topics.First(known => known.Name == topic.Name);
        return Set(topology, "topics", topics => Set(Map(topics), topic.Name, text => Edit(Map(text))));

        YamlMap Edit(YamlMap text)
        {
            if (topic.Replication != old.Replication && ValueOf(text, "replication") is not null)
            {
                text = Put(text, "replication", $"{topic.Replication}");
            }

            if (topic.MinInsyncReplicas != old.MinInsyncReplicas)
            {
                text = Put(text, "min.insync.replicas", $"{topic.MinInsyncReplicas}");
            }

            if (!Rows(topic).SequenceEqual(Rows(old)))
            {
                text = Set(text, "placement", _ => List(Rows(topic).Select(YamlScalar.Of)));
            }

            return WithSettings(text, old.Settings, topic.Settings);
        }

        static IEnumerable<string> Rows(TopicLayout layout) => (layout.Placement ?? []).Select(row => string.Join(' ', row));
    }

    private YamlMap WithSoftware(YamlMap topology)
    {
        if ((before.ZooKeeper, after.ZooKeeper) is ({ } oldEnsemble, { } ensemble))
        {
            topology = Set(topology, "zookeeper", text => WithSettings(Map(text), oldEnsemble.Settings, ensemble.Settings));
            topology = Set(topology, "zookeeper", text => WithHardware(Map(text), oldEnsemble.Hardware, ensemble.Hardware));
        }

        if ((before.Kafka, after.Kafka) is ({ } old, { } kafka))
        {
            topology = Set(topology, "kafka", text => WithSettings(Map(text), old.Settings, kafka.Settings));
            topology = Set(topology, "kafka", text => WithHardware(Map(text), old.Hardware, kafka.Hardware));
            topology = kafka.Racks == old.Racks ? topology : Set(topology, "kafka", text => Put(Map(text), "racks", "true"));
        }

        return topology;
    }

    private static YamlMap WithHardware(YamlMap software, Hardware? old, Hardware? now) => Stated(now).Except(Stated(old))
        .Aggregate(software, (map, limit) => Put(map, limit.Key, limit.Value));

    private static IEnumerable<(string Key, string Value)> Stated(Hardware? hardware)
    {
        (string Key, double? Number, string Unit)[] limits =
            [("memory", hardware?.MemoryBytes >> 20, "MiB"), ("heap", hardware?.HeapBytes >> 20, "MiB"), ("cpu", hardware?.Cpu, "")];
        return limits.Where(limit => limit.Number is not null)
            .Select(limit => (limit.Key, string.Create(CultureInfo.InvariantCulture, $"{limit.Number}{limit.Unit}")));
    }
}
