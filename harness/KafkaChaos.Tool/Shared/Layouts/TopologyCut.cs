using System.Globalization;
using KafkaChaos.Model;
using static KafkaChaos.Scenarios.YamlEdit;

namespace KafkaChaos.Scenarios;

/// <summary>Takes out of a written topology what a smaller copy of it lacks. All else stays as it is written.</summary>
/// <param name="copy">Has some of its nodes and topics.</param>
internal sealed class TopologyCut(Topology copy)
{
    /// <param name="written">The whole topology.</param>
    public YamlNode Of(YamlNode written) => Each(written, (key, value) => key switch
    {
        "zones" => Each(value, ZoneOf),
        DeploymentReader.Key => Each(value, (fact, given) => fact == "nodes" ? LeftByName(given) : given),
        "machines" => Left(value),
        "kafka" => Each(WithoutHardware(value), (setting, given) => setting == "racks" ? Left(given) : given),
        "zookeeper" => WithoutHardware(value),
        "topics" => Each(value, (topic, layout) => copy.Topics.FirstOrDefault(one => one.Name == topic) is { } smaller ? TopicOf(smaller, layout) : null),
        _ => value,
    });

    private YamlNode ZoneOf(string zone, YamlNode nodes)
    {
        var its = copy.Nodes.Where(node => node.Zone == zone).ToDictionary(node => node.HostName);
        var named = (nodes as YamlMap)?.Entries.FirstOrDefault(entry => entry.Key.Value == ZoneReader.Nodes.Name)?.Value is YamlMap map ? map.Entries.Select(entry => entry.Key.Value).ToHashSet() : [];
        return Each(nodes, (key, value) => key switch
        {
            "kafka" when value is YamlList ids => List(ids.Items.Where(id => its.ContainsKey($"{RoleWords.Word(NodeRole.Broker)}-{id.Said}"))),
            "kafka" => Number(its.Values.Count(node => node.Role == NodeRole.Broker && !named.Contains(node.HostName))),
            _ when key == ZoneReader.Nodes.Name => its.Keys.Any(named.Contains) ? Each(value, (name, node) => its.ContainsKey(name) ? WithoutHardware(node) : null) : null,
            _ => value,
        });
    }

    private bool IsKept(string name) => copy.Nodes.Any(node => node.Name == name || node.HostName == name);

    private YamlMap? LeftByName(YamlNode nodes) =>
        Each(nodes, (name, node) => IsKept(name) ? node : null) is YamlMap { Entries.Count: > 0 } left
            ? left
            : null;

    // Of names with nodes, those that have any left.
    private YamlNode Left(YamlNode groups) => Each(groups, (_, nodes) =>
        (nodes is YamlList list ? list.Items : [nodes]).Where(node => IsKept(((YamlScalar)node).Value)).ToList() is { Count: > 0 } left ? List(left) : null);

    private static YamlNode TopicOf(TopicLayout topic, YamlNode layout) => Each(layout, (key, value) => key switch
    {
        "partitions" => Number(topic.Partitions),
        // A run has none, and the copy has other partitions.
        "observers" => null,
        // It may stand for topics that are written.
        TopicReader.IdleKey => null,
        "placement" => List(topic.Placement!.Select(row => List(row.Select(YamlScalar.Of)))),
        _ => value,
    });

    private static YamlNode WithoutHardware(YamlNode map) => Each(map, (key, value) => HardwareFields.All.Any(field => field.Name == key) ? null : value);

    /// <param name="map">Anything else stays as it is.</param>
    /// <param name="change">Of a key and its value; null takes both out.</param>
    private static YamlNode Each(YamlNode map, Func<string, YamlNode, YamlNode?> change)
    {
        if (map is not YamlMap whole)
        {
            return map;
        }

        var entries = whole.Entries.Select(entry => (entry.Key, Value: change(entry.Key.Value, entry.Value))).Where(entry => entry.Value is not null).Select(entry => new YamlEntry(entry.Key, entry.Value!)).ToList();
        return new YamlMap(whole.At, 1 + entries.Sum(entry => 1 + entry.Value.Weight), entries);
    }

    private static YamlScalar Number(int number) => YamlScalar.Of(number.ToString(CultureInfo.InvariantCulture));
}
