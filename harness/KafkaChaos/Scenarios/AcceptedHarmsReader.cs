using System.Text.Json.Nodes;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Reads and writes the lines of <c>accepted:</c>, in a batch file and in a scenario.</summary>
internal sealed class AcceptedHarmsReader : Reader<IReadOnlyList<Placed<AcceptedHarm>>>
{
    public const string Key = "accepted";

    private static readonly ListReader<IReadOnlyList<Placed<AcceptedHarm>>> Lines =
        new("places, each with a harm", new AcceptedLineReader()) { MayBeEmpty = true };

    internal override string Expected => Lines.Expected;

    /// <summary>A line for each site and zone. Nodes and machines can be many, so those with one harm share theirs.</summary>
    public static IEnumerable<string> Write(IEnumerable<AcceptedHarm> harms) =>
        from harm in harms
        group YamlText.Word(harm.Place) by (harm.Unit, harm.Harm, harm.Unit is Unit.Node or Unit.Machine ? "" : harm.Place)
        into alike
        let places = alike.Count() == 1 ? alike.First() : YamlText.List(alike)
        select YamlText.Map([(alike.Key.Unit.Noun(), places), ("harm", AcceptedLineReader.WordOf(alike.Key.Harm))]);

    internal override JsonObject Schema(Definitions definitions) =>
        Shape.AnyOf(Lines.Schema(definitions), new JsonObject { ["type"] = "null" });

    // Whoever removes the last line often leaves the key.
    internal override Placed<IReadOnlyList<Placed<AcceptedHarm>>>? Read(YamlNode node, string key, Reading reading) =>
        node is YamlScalar { IsNothing: true } ? new([], node)
        : Lines.Read(node, key, reading) is { } lines ? new([.. lines.Value.SelectMany(line => line.Value)], node)
        : null;
}

/// <summary>Reads one line of <c>accepted:</c>, which may name several places of one kind.</summary>
internal sealed class AcceptedLineReader : SectionReader<IReadOnlyList<Placed<AcceptedHarm>>>
{
    private static readonly Field<PlaceHarm> Harm = new(
        "harm",
        Words.Choice([.. Enum.GetValues<PlaceHarm>().Select(harm => (WordOf(harm), harm))]),
        "An outage until the place is back, or a loss of records that the plan can't rule out. A measured loss always fails.",
        Required: true);

    private static readonly Field<string> Reason = new("reason", Words.Text("a sentence"),
        "Why you accept it, such as the number of an issue.");

    private static readonly (Unit Unit, Field<IReadOnlyList<Placed<string>>> Field)[] Places =
        [PlaceField(Unit.Domain), PlaceField(Unit.Zone), PlaceField(Unit.Machine), PlaceField(Unit.Node)];

    internal override IReadOnlyList<Field> Fields { get; } = [.. Places.Select(place => place.Field), Harm, Reason];

    internal override IReadOnlyList<Field> ExactlyOneOf { get; } = [.. Places.Select(place => place.Field)];

    public static string WordOf(PlaceHarm harm) => harm == PlaceHarm.Outage ? "outage" : "possible-loss";

    protected override IReadOnlyList<Placed<AcceptedHarm>>? Build(Section section)
    {
        var names = Places.SelectMany(place => section.Get(place.Field)?.Value ?? [], (place, name) => (place.Unit, name)).ToList();
        var (harm, reason) = (section.Get(Harm), section.Get(Reason));
        return harm is null ? null : names.ConvertAll(place => Accepted(place.Unit, place.name));

        Placed<AcceptedHarm> Accepted(Unit unit, Placed<string> name) =>
            new(new(unit, name.Value, harm.Value) { Reason = reason?.Value, Source = $"{name.At.File}:{name.At.Line}" }, name.Node);
    }

    private static (Unit, Field<IReadOnlyList<Placed<string>>>) PlaceField(Unit unit)
    {
        var noun = unit.Noun();
        return (unit, new(noun, new NamesReader($"a {noun} or a list of them"), $"The {noun} whose loss may do this harm."));
    }
}
