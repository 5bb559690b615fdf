using System.IO.Compression;
using System.Xml.Linq;
using NUnit.Framework;

namespace KafkaChaos.Tests.Packages;

/// <summary>What can be done without a checkout and without containers, and what the packages hold.</summary>
[SecondTier]
public sealed class InstalledToolTests
{
    private InstalledTool _tool = null!;

    [OneTimeSetUp]
    public async Task Install() => _tool = await InstalledTool.InstallAsync(Repository.Root);

    [OneTimeTearDown]
    public void Remove() => _tool?.Dispose();

    [Test]
    public async Task It_lists_the_built_in_scenarios_and_says_how_they_are_run()
    {
        var (code, output) = await _tool.RunAsync("list");
        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.StartWith("Scenarios (kafkachaos run NAME):"));
        Assert.That(Directory.GetFiles(Path.Combine(Repository.Root, "scenarios"), "*.yaml").Where(file => !output.Contains($"  {Path.GetFileNameWithoutExtension(file)}\n", StringComparison.Ordinal)), Is.Empty);
    }

    [TestCase("validate", "lose-one-zone-of-three")]
    [TestCase("plan", "spread-over-a-and-c")]
    public async Task It_knows_them_by_name(string verb, string name)
    {
        var (code, output) = await _tool.RunAsync(verb, name);
        Assert.That(code, Is.Zero, output);
    }

    [Test]
    public void Library_AsAPackage_HasItsLayersAndTheAgentInIt()
    {
        string[] parts = ["", ".Core", ".Checking", ".Importing", ".Agent"];
        using var library = ZipFile.OpenRead(Directory.GetFiles(_tool.Packages, "KafkaChaos.?.*.nupkg").Single());
        var assemblies = parts.Select(part => $"lib/net11.0/KafkaChaos{part}.dll");
        Assert.That(library.Entries.Select(entry => entry.FullName), Is.SupersetOf(assemblies));
        using var reader = new StreamReader(library.GetEntry("KafkaChaos.nuspec")!.Open());
        Assert.That(reader.ReadToEnd(), Does.Contain("id=\"ZooKeeperNetEx\"").And.Not.Contain("id=\"KafkaChaos").And.Not.Contain("Spectre"));
    }

    [TestCase("KafkaChaos")]
    [TestCase("KafkaChaos.NUnit")]
    [TestCase("KafkaChaos.Tool")]
    public void Package_InAFeed_HasADescriptionTagsAndAReadme(string name)
    {
        var metadata = ReadPacked(name, $"{name}.nuspec").Root!.Elements().First().Elements()
            .ToDictionary(element => element.Name.LocalName, element => element.Value);

        Assert.That(metadata["description"], Does.Contain("Kafka").And.Contain("ZooKeeper"));
        Assert.That(metadata["tags"].Split(' '), Has.Member("kafka"));
        Assert.That(metadata["readme"], Is.EqualTo("README.md"));
    }

    [TestCase("KafkaChaos", "M:KafkaChaos.TestCluster.Track``2(Confluent.Kafka.IProducer{``0,``1},System.Func{Confluent.Kafka.Message{``0,``1},System.String})", true)]
    [TestCase("KafkaChaos", "P:KafkaChaos.NodeSnapshot.Name", true)]
    [TestCase("KafkaChaos.Core", "T:KafkaChaos.Model.FaultOptions.Isolation", true)]
    [TestCase("KafkaChaos.Core", "T:KafkaChaos.Model.Scenario", false)]
    [TestCase("KafkaChaos.Checking", "T:KafkaChaos.Checking.Judgement", true)]
    [TestCase("KafkaChaos", "P:KafkaChaos.TestCluster.OnReset", false)]
    [TestCase("KafkaChaos", "T:KafkaChaos.WorkerOrder", false)]
    [TestCase("KafkaChaos.NUnit", "P:KafkaChaos.ClusterFixture.Cluster", true)]
    [TestCase("KafkaChaos.NUnit", "T:KafkaChaos.Proof", false)]
    public void Documentation_InAPackage_HasOnlyWhatProgramsCanSee(string assembly, string member, bool isVisible)
    {
        var package = assembly == "KafkaChaos.NUnit" ? assembly : "KafkaChaos";
        var members = ReadPacked(package, $"lib/net11.0/{assembly}.xml").Descendants("member");

        Assert.That(members.Any(documented => (string?)documented.Attribute("name") == member), Is.EqualTo(isVisible));
    }

    private XDocument ReadPacked(string package, string file)
    {
        using var archive = ZipFile.OpenRead(Directory.GetFiles(_tool.Packages, $"{package}.?.*.nupkg").Single());
        using var content = archive.GetEntry(file)!.Open();
        return XDocument.Load(content);
    }
}
