using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Scenarios;

/// <summary>Built-in scenarios outside the checkout, and topologies by name.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
public sealed class TopologyReferenceTests
{
    private readonly string _folder = Directory.CreateTempSubdirectory("kafkachaos-copies-").FullName;

    [TearDown]
    public void RemoveFolder() => Directory.Delete(_folder, recursive: true);

    [Test]
    public void BuiltInScenarios_CopiedElsewhere_AreValidAndSaySite()
    {
        foreach (var file in Directory.GetFiles(Corpus.Folder, "*.yaml"))
        {
            File.Copy(file, Path.Combine(_folder, Path.GetFileName(file)));
        }

        var copies = ScenarioFiles.Read([_folder]).Files;

        Assert.That(copies, Is.Not.Empty);
        Assert.That(copies.Where(copy => !copy.IsRight).SelectMany(copy => copy.Problems), Is.Empty);
        Assert.That(copies.Select(copy => copy.Scenario!.Text + copy.Scenario.TopologyFile?.Text), Has.None.Contains("domain"));
    }

    [TestCase("three-zones")]
    [TestCase("topologies/three-zones.yaml")]
    public void Name_OwnFileExists_MeansThatFile(string file)
    {
        Directory.CreateDirectory(Path.Combine(_folder, "topologies"));
        File.Copy(Path.Combine(Corpus.Folder, "topologies", "three-zones-kraft.yaml"), Path.Combine(_folder, file));

        Assert.That(ReadOn("three-zones").Required.Topology.IsKRaft);
    }

    [Test]
    public void Name_Mistyped_SuggestsTheBuiltInOne() =>
        Assert.That(ReadOn("three-zone").Problems.Single().DidYouMean, Is.EqualTo("three-zones"));

    [Test]
    public void Path_Missing_IsNotTakenForTheBuiltInOne() =>
        Assert.That(ReadOn("three-zones.yaml").Problems.Single().Message, Is.EqualTo("there is no such file"));

    [Test]
    public void Copy_ThatSaysDomain_FitsLayoutsLikeTheBuiltInOne()
    {
        var builtIn = BuiltInScenarios.Read("lose-each-site-in-turn")!;
        var older = builtIn.Text.Replace("each-site", "each-domain", StringComparison.Ordinal)
            .Replace("each: site", "each: domain", StringComparison.Ordinal);

        Assert.That(BuiltInFit.Of(builtIn with { Text = older }), Is.SameAs(BuiltInFit.Of(builtIn)));
    }

    private ReadResult ReadOn(string topology) => ScenarioReader.ReadText(
        $"question: Q\ntopology: {topology}\nload: {{ rate: 60/s }}\nsteps: [{{ after: 1s, kill: {{ zone: a }} }}]\n",
        Path.Combine(_folder, "own.yaml"));
}
