using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Outages;
using KafkaChaos.Tool.Explain;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands.Explaining;

/// <summary><c>explain</c> takes what a stored scenario lacks from the file that has it.</summary>
internal sealed class OriginalFileTests
{
    private string _folder = "";
    private string _value = "";
    private string _run = "";

    private string Original => Path.Combine(_folder, "original.yaml");

    // A suite stores a variant of its file, which has other lines and no name of a file.
    [SetUp]
    public void StoreARunWithAnOutage()
    {
        (_folder, _value) = (Directory.CreateTempSubdirectory("kafkachaos-secrets-").FullName, $"zebra {Guid.NewGuid()}");
        var outage = RunFiles.In(OutageAnswers.FolderOf(Repository.Root, "broker-stops-before-zookeeper"));
        var root = (YamlMap)YamlDocument.Parse(File.ReadAllText(outage.Scenario), "", new Problems())!;
        File.WriteAllText(Original, YamlText.Of(YamlEdit.Put(root, YamlEdit.Name(_value), "topology", "kafka", "settings", "plugin.mode")));
        var variant = ScenarioVariant.Read(ScenarioReader.Read(Original), "a variant", same => same);
        _run = RunFolder.Create(Path.Combine(_folder, "runs"), variant, TimeProvider.System, new()).Path;
        File.Copy(outage.History, Path.Combine(_run, Path.GetFileName(outage.History)));
    }

    [TearDown]
    public void RemoveFolder() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task Explain_OriginalUnchanged_RepeatsTheRunWithItsValues()
    {
        File.SetLastWriteTimeUtc(Original, DateTime.UtcNow.AddDays(1));

        var controls = new Controls(await ExplainedRun.OpenAsync(_run, CancellationToken.None));

        Assert.That(controls.Repeat.Read.Required.Topology.Kafka!.Settings["plugin.mode"], Is.EqualTo(_value));
        Assert.That(Directory.GetFiles(_run).Select(File.ReadAllText), Has.None.Contains("zebra"));
    }

    [TestCase("zebra", "horse")]
    [TestCase("question:", "# A comment.\nquestion:")]
    public void Explain_OriginalChanged_NamesTheVariables(string old, string now)
    {
        File.WriteAllText(Original, File.ReadAllText(Original).Replace(old, now, StringComparison.Ordinal));

        AssertNamesTheVariable();
    }

    [Test]
    public void Explain_OriginalGone_NamesTheVariables()
    {
        File.Delete(Original);

        AssertNamesTheVariable();
    }

    private void AssertNamesTheVariable() => Assert.That(
        () => ExplainedRun.OpenAsync(_run, CancellationToken.None),
        Throws.TypeOf<EnvironmentException>().With.Message.Contains("no variable KAFKACHAOS_SECRET_PLUGIN_MODE\n")
            .And.Message.Contains(Original));
}
