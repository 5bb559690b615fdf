using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>A node with a name of the scenario's choice.</summary>
internal sealed record NodeEntry(NodeRole Role, Placed<int>? Id, IReadOnlyDictionary<string, string>? Settings, PlacedHardware Hardware)
{
    public Placed<string>? ShownAs { get; init; }
}

/// <summary>Reads one named node of a zone; its name is the key above.</summary>
internal sealed class NodeReader : SectionReader<NodeEntry>
{
    private static readonly Field<NodeRole> Is = new("is", RoleWords.Reader, "What the node is.", Required: true);

    private static readonly Field<int> Id = new("id", Units.Count(0, int.MaxValue),
        "The id that a broker has in your cluster. A run doesn't use it.");

    public static readonly Field<string> ShownAs = new(
        "shown-as", TeamNames.Name, "Its name in all output. The key above stays its host name in a run.");

    private static readonly Field<IReadOnlyDictionary<string, string>> Settings = NodeSettings.Field(
        "Lines for this node's zoo.cfg or server.properties, on top of those of its software. They can't change "
        + "settings that limits depend on, such as tickTime.");

    internal override IReadOnlyList<Field> Fields { get; } = [Is, Id, ShownAs, Settings, .. HardwareFields.All];

    protected override NodeEntry? Build(Section section)
    {
        var role = section.Get(Is);
        var id = section.Get(Id);
        var settings = section.Get(Settings);
        var shownAs = section.Get(ShownAs);
        var hardware = HardwareFields.Read(section);
        if (role is null)
        {
            return null;
        }

        if (id is not null && role.Value is not (NodeRole.Broker or NodeRole.Combined))
        {
            section.Error(Id, "only a broker has one");
        }

        var own = settings is null ? null : NodeSettings.Read(settings, RoleWords.KindOf(role.Value), section.KeyOf(Settings), section.Reading);
        return new NodeEntry(role.Value, id, own, hardware) { ShownAs = shownAs };
    }
}
