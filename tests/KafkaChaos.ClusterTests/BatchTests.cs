using System.Xml.Linq;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>A folder of scenarios as one suite.</summary>
[OnlyWithAll]
public sealed class BatchTests : ClusterTest
{
    [Test]
    public async Task AFolderIsRunAsOneSuiteWhoseFailureDecides()
    {
        var folder = Directory.CreateDirectory(Path.Combine(Runs, "scenarios")).FullName;
        foreach (var (name, zones) in new[] { ("lose-the-majority", "[a, b]"), ("lose-one-zone", "a") })
        {
            await File.WriteAllTextAsync(Path.Combine(folder, $"{name}.yaml"), Topologies.ZooKeeperOnly + $$"""
                steps:
                  - { after: 2s, kill: { zone: {{zones}} } }
                  - { after: 8s, start: { zone: {{zones}} } }
                expect: { quorum: survives }
                """);
        }

        var runs = Path.Combine(Runs, "runs");
        var (code, output) = await ToolProcess.RunAsync("run", folder, "--runs", runs, "--repeat-inconclusive", "1");
        Assert.That(code, Is.EqualTo(1), output);

        var suites = XDocument.Load(Path.Combine(runs, "junit.xml")).Root!.Elements("testsuite").ToDictionary(suite => suite.Attribute("name")!.Value, suite => (int)suite.Attribute("failures")!);
        Assert.That(suites, Has.Count.EqualTo(2), output);
        Assert.That(suites["lose-the-majority"], Is.Positive, output);
        Assert.That(suites["lose-one-zone"], Is.Zero, output);
        Assert.That(await File.ReadAllTextAsync(Path.Combine(runs, "suite.html")), Does.Contain("lose-the-majority").And.Contain("lose-one-zone"));
        foreach (var history in Directory.GetFiles(runs, "history.jsonl", SearchOption.AllDirectories))
        {
            await NothingIsLeftAsync(ScenarioTests.RunOf(Path.GetDirectoryName(history)!));
        }
    }
}
