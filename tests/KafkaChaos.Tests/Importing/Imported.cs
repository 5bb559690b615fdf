using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;

namespace KafkaChaos.Tests.Importing;

/// <summary>A topology imported from texts, each in a file of its own.</summary>
/// <param name="Result">What the import says.</param>
/// <param name="Topology">The same, as it is read.</param>
internal sealed record Imported(ImportResult Result, Topology Topology)
{
    public IEnumerable<string> Remarks => Result.Remarks.Select(remark => remark.Text);

    /// <summary>What a user says of a cluster in three sites that has a sound topic.</summary>
    public static ImportAnswers ThreeSites { get; } = new() { Zones = ["a", "b", "c"], SameSite = ["none"], Topics = ["orders:6:3:2"] };

    /// <summary>The same of a user who leaves the topics to the files.</summary>
    public static ImportAnswers OnlySites { get; } = ThreeSites with { Topics = [] };

    public IReadOnlyList<string> Unconfirmed => Topology.Unconfirmed;

    public Plan Plan => Plans.Of("imported", Topology, Acks.All, new PlanScope(false, false));

    /// <summary>What <c>plan --must-survive site</c> says.</summary>
    public SurvivalDemand Survival => SurvivalOf(Unit.Domain);

    public SurvivalDemand SurvivalOf(Unit unit) =>
        new ImportGate(unit, Acks.All).Decide(SurvivalDemand.Of(Topology, Plan, unit), Result);

    /// <summary>What <c>plan</c> prints for a person.</summary>
    public IReadOnlyList<string> Brief => [.. new PlanDocument(Plan, Topology, Result).Of(isBrief: true).Quote()];

    public Layout Layout => Layout.Read(new SourceFile("imported.yaml", Result.Text), out _)!;

    /// <summary>The default scenario on this layout, as <c>run --topology</c> would have it.</summary>
    public BatchItem FirstRun => BatchVariants.WithLeadingBrokers(BatchVariants.On(
        BatchInput.Read([Path.Combine(Repository.Root, "scenarios", "lose-one-zone-of-three.yaml")]).Items, [Layout])).Single();

    /// <summary>Such as <c>a: zookeeper 1, kafka 2</c> for each zone.</summary>
    public IEnumerable<string> Zones => Topology.Nodes.GroupBy(node => node.Zone)
        .Select(zone => $"{zone.Key}: {string.Join(", ", zone.GroupBy(node => node.Role).OrderBy(role => role.Key).Select(role => $"{RoleWords.Word(role.Key)} {role.Count()}"))}");

    public static Imported Of(params (string Name, string Text)[] files) => Of(new ImportAnswers(), files);

    public static Imported Of(ImportAnswers answers, params (string Name, string Text)[] files) => Of(Read(answers, files));

    public static Imported Of(ImportResult result) => new(result, ScenarioReader.ReadOwnTopology(result.Text, "imported.yaml").Topology!);

    /// <summary>Imports the folder that has these files.</summary>
    public static Imported OfFolder(ImportAnswers answers, params (string Name, string Text)[] files) => Of(Read(answers, files, [""]));

    /// <summary>Imports some of these files and folders.</summary>
    public static Imported OfPaths(ImportAnswers answers, string[] paths, params (string Name, string Text)[] files) =>
        Of(Read(answers, files, paths));

    /// <param name="answers">The user's.</param>
    /// <param name="files">Those whose name begins with a dot, or stands in a folder, lie beside the others and are not named.</param>
    public static ImportResult Read(ImportAnswers answers, params (string Name, string Text)[] files) =>
        Read(answers, files, files.Select(file => file.Name).Where(name => name[0] != '.' && !name.Contains('/', StringComparison.Ordinal)));

    /// <summary>The value of a setting of Kafka; null if the topology lacks it.</summary>
    public string? Setting(string name) => Topology.Kafka!.Settings.GetValueOrDefault(name);

    private static ImportResult Read(ImportAnswers answers, (string Name, string Text)[] files, IEnumerable<string> named)
    {
        var folder = Directory.CreateTempSubdirectory("import-");
        try
        {
            foreach (var (name, text) in files)
            {
                var path = Path.Combine(folder.FullName, name);
                Directory.CreateDirectory(Path.GetDirectoryName(path)!);
                File.WriteAllText(path, text);
            }

            return Import.Read([.. named.Select(name => Path.Combine(folder.FullName, name))], answers, _ => null);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
