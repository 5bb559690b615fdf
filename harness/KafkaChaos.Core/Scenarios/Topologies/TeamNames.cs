using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using KafkaChaos.Model;
using static KafkaChaos.Scenarios.YamlEdit;

namespace KafkaChaos.Scenarios;

/// <summary>Reads and writes <c>names:</c> of a topology, by which its counted nodes get the team's names.</summary>
internal static class TeamNames
{
    public const string Key = "names";

    // It is a file's name and one word of a shell, and a placement can't take it for an id.
    private static readonly Regex Pattern = new(@"^(?![0-9]+\z)[A-Za-z0-9][A-Za-z0-9._-]{0,99}\z", RegexOptions.CultureInvariant);

    private static readonly string[] Roles = [.. Enum.GetValues<NodeRole>().Select(ZoneReader.KeyOf)];

    public static Reader<string> Name { get; } =
        Words.Matching("a name of at most 100 letters, digits, ., _ and -, which is no number", Pattern);

    public static Field<IReadOnlyList<Named<IReadOnlyList<Named<IReadOnlyList<Placed<string>>>>>>> Field { get; } = new(
        Key,
        new NamedReader<IReadOnlyList<Named<IReadOnlyList<Placed<string>>>>>(
            "the names in each zone",
            Words.PlaceName,
            new NamedReader<IReadOnlyList<Placed<string>>>(
                "the names of nodes",
                Words.Matching(string.Join(", ", Roles), new($@"^({string.Join('|', Roles)})\z")),
                new NamesReader("a name or a list of names", Name))),
        "Your names for the counted nodes of each zone, in their order, as in { a: { kafka: [kafka01, kafka04] } }. "
        + "All output has them. Files may also use a generated name, such as kafka-a-1, which stays the node's host "
        + "name in a run. A name without a node is ignored.");

    public static bool IsName(string text) => Pattern.IsMatch(text);

    /// <param name="nodes">Counted ones, in the order of each count.</param>
    public static YamlMap Write(IEnumerable<(string Zone, NodeRole Role, string Name)> nodes) => nodes
        .GroupBy(node => (node.Zone, node.Role), node => YamlEdit.Name(node.Name))
        .Aggregate(Map(null), (zones, names) => Put(zones, List(names), names.Key.Zone, ZoneReader.KeyOf(names.Key.Role)));

    /// <summary>Gives the nodes that were read their names.</summary>
    public static void Assign(Section section, IReadOnlyList<Named<ZoneNodes>> zones)
    {
        var given = section.Get(Field)?.Value ?? [];
        if (section.Reading.Places is not { Complete: true } places)
        {
            return;
        }

        var own = zones.SelectMany(zone => zone.Value!.Value.Named).ToList();
        var counted = places.Nodes.ExceptBy(own.Select(node => node.Name.Value), node => node.Name)
            .ToLookup(node => (node.Zone, ZoneReader.KeyOf(node.Role)), node => node.Name);
        var ofCounted =
            from zone in given
            from role in zone.Value?.Value ?? []
            from named in counted[(zone.Name.Value, role.Name.Value)].Zip(role.Value?.Value ?? [])
            select named;
        var ofOwn = own.Where(node => node.Value!.Value.ShownAs is not null).Select(node => (node.Name.Value, node.Value!.Value.ShownAs!));
        var names = ofCounted.Concat(ofOwn).ToDictionary();
        var owners = places.Nodes.DistinctBy(node => PlaceNames.KeyOf(node.Name))
            .ToDictionary(node => PlaceNames.KeyOf(node.Name), node => node.Name);
        foreach (var (node, name) in names.Where(name => name.Key != name.Value.Value).ToList())
        {
            var key = PlaceNames.KeyOf(name.Value);
            var isTaken = !owners.TryAdd(key, node) && owners[key] != node;
            if (isTaken || name.Value == SiteDistance.Clients || places.ZoneNames.Contains(name.Value))
            {
                var owner = isTaken ? "another node has this name, or nearly" : "a zone or the clients have this name";
                section.Reading.Problems.Error(name.At, section.KeyOf(Field), $"{owner}; choose another one", name.Value);
                names.Remove(node);
            }
        }

        section.Reading.Places = places with
        {
            Nodes = [.. places.Nodes.Select(node => names.TryGetValue(node.Name, out var name) ? node.ShownAs(name.Value) : node)],
        };
    }
}

/// <summary>Reads any name of a node, a machine or a site, and gives the one that output has.</summary>
internal sealed class PlaceNameReader(Unit unit, Reader<string>? word = null) : Reader<string>
{
    private readonly Reader<string> _word = word ?? Words.Text("a name");

    internal override string Expected => _word.Expected;

    internal override JsonObject Schema(Definitions definitions) => _word.Schema(definitions);

    internal override Placed<string>? Read(YamlNode node, string key, Reading reading)
    {
        var read = _word.Read(node, key, reading);
        return read is null || reading.Places is not { } places
            ? read
            : new(PlaceNames.Resolve(unit, read.Value, reading.Launched?.Nodes ?? places.Nodes, places.SiteAliases), node);
    }
}
