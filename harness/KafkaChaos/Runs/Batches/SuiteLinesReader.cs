using System.Text.Json.Nodes;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>Reads and writes <c>accepted:</c> of a batch file, whose lines name a place or a known bug.</summary>
internal sealed class SuiteLinesReader : Reader<IReadOnlyList<AcceptedLine>>
{
    private static readonly AcceptedLineReader OfPlaces = new();
    private static readonly AcceptedBugReader OfBug = new();

    internal override string Expected => "a list of places, each with a harm, or of bugs, each with a release";

    public static IEnumerable<string> Write(IReadOnlyList<AcceptedLine> lines) =>
        [.. AcceptedHarmsReader.Write(lines.OfType<AcceptedHarm>()), .. lines.OfType<AcceptedBug>().Select(AcceptedBugReader.Write)];

    internal override JsonObject Schema(Definitions definitions) => Shape.AnyOf(
        Shape.List(Shape.AnyOf(OfPlaces.Schema(definitions), OfBug.Schema(definitions)), least: 0),
        new JsonObject { ["type"] = "null" });

    internal override Placed<IReadOnlyList<AcceptedLine>>? Read(YamlNode node, string key, Reading reading) => node switch
    {
        // Whoever removes the last line often leaves the key.
        YamlScalar { IsNothing: true } => new([], node),
        YamlList list => new([.. list.Items.SelectMany((line, index) => ReadLine(line, $"{key}[{index}]", reading))], node),
        _ => Refuse(node, key, reading),
    };

    private static IEnumerable<AcceptedLine> ReadLine(YamlNode line, string key, Reading reading)
    {
        if (line is YamlMap map && map.Entries.Any(entry => OfBug.Owns(entry.Key.Value)))
        {
            return OfBug.Read(line, key, reading) is { } bug ? [bug.Value] : [];
        }

        return OfPlaces.Read(line, key, reading)?.Value.Select(harm => harm.Value) ?? [];
    }
}

/// <summary>Reads a line of <c>accepted:</c> that names a known bug.</summary>
internal sealed class AcceptedBugReader : SectionReader<AcceptedBug>
{
    private static readonly Field<string> Bug = new(
        "bug",
        Words.Choice([.. KnownBug.Recognized.Select(bug => (bug.Id, bug.Id))]),
        "The known bug. Only a failure whose result names it is accepted.",
        Required: true);

    private static readonly Field<string> Release = new(
        "release", Words.Version, "The release of Kafka or ZooKeeper on which it is accepted.", Required: true);

    private static readonly Field<string> Reason = new("reason", Words.Text("a sentence"), "Why, such as the number of an issue.");

    internal override IReadOnlyList<Field> Fields { get; } = [Bug, Release, Reason];

    public static string Write(AcceptedBug line) => YamlText.Map([(Bug.Name, line.Bug.Id), (Release.Name, line.Version)]);

    /// <summary>Whether only this kind of line has such a key.</summary>
    public bool Owns(string key) => Fields.Any(field => field.Required && field.Name == key);

    protected override AcceptedBug? Build(Section section)
    {
        var (id, release, reason) = (section.Get(Bug), section.Get(Release), section.Get(Reason));
        if (id is null || release is null)
        {
            return null;
        }

        var bug = KnownBug.Recognized.First(known => known.Id == id.Value);
        if (!bug.Rule.Holds(release.Value))
        {
            section.Error(Release, $"{bug.Rule.Software} {release.Value} doesn't have {bug.Id}; remove the line, or correct it");
        }

        return new(bug, release.Value) { Reason = reason?.Value, Source = $"{id.At.File}:{id.At.Line}" };
    }
}
