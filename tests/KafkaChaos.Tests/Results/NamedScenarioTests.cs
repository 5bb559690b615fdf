using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Results;

internal sealed class NamedScenarioTests
{
    private static readonly string Folder = Path.Combine(Repository.Root, "scenarios");

    [Test]
    public void BuiltInScenarios_InBothModes_AreTheFilesOfTheCheckout()
    {
        var files = BatchInput.Read(Directory.GetFiles(Folder, "*.yaml")).Items;

        Assert.That(files, Has.Count.GreaterThan(BuiltInScenarios.Names.Count));
        foreach (var file in files)
        {
            var embedded = BuiltInScenarios.Read(file.Name)!;
            Assert.That(embedded.Text, Is.EqualTo(file.Read.Text), file.Name);
            Assert.That(embedded.TopologyFile?.Text, Is.EqualTo(file.Read.TopologyFile?.Text), file.Name);
        }
    }

    [Test]
    public void Named_WithATypo_SuggestsTheName() => Assert.That(
        () => TestScenario.Named("lose-the-controler"),
        Throws.TypeOf<ScenarioException>().With.Message.Contains("lose-the-controller"));

    [Test]
    public void Named_EachFileOfTheResilienceSuite_IsRead()
    {
        var files = Directory.GetFiles(Path.Combine(Repository.Root, "tests", "KafkaChaos.ResilienceTests", "scenarios"));

        Assert.That(files.Select(file => TestScenario.Named(file).Name), Is.EqualTo(files.Select(Path.GetFileNameWithoutExtension)));
    }

    [Test]
    public void ScenariosReadme_GroupsEveryScenario_AsListDoes()
    {
        var scenarios = Directory.GetFiles(Folder, "*.yaml").Order(StringComparer.Ordinal)
            .Select(file => ScenarioReader.Read(file).Required);
        var expected = ScenarioGroups.Of(scenarios).SelectMany(group =>
            group.Select(scenario => $"- [{scenario.Name}]({scenario.Name}.yaml)").Prepend($"## {group.Key}"));

        var lines = File.ReadLines(Path.Combine(Folder, "README.md")).Where(line => line is ['-', ..] or ['#', '#', ..]);

        Assert.That(lines, Is.EqualTo(expected));
    }
}
