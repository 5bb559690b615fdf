using System.Xml.Linq;
using KafkaChaos.Checking;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Commands.FakeRuns;

namespace KafkaChaos.Tests.Commands;

/// <summary>Another job uses the same folder of runs.</summary>
internal sealed class SharedFolderTests
{
    private string _runs = "";

    private BatchFolder Folder => new(_runs, Assert.Fail);

    [SetUp]
    public void MakeFolder() => _runs = Directory.CreateTempSubdirectory("kafkachaos-shared-").FullName;

    [TearDown]
    public void RemoveFolder() => Directory.Delete(_runs, recursive: true);

    [TestCase(Verdict.Passed, ExitCode.Environment)]
    [TestCase(Verdict.Failed, ExitCode.Failed)]
    public async Task Suite_WhoseFirstRunIsDeletedMeanwhile_DoesNotPass(Verdict first, int code)
    {
        var runs = new FakeRuns().With("a", () => Stored("a", first)).With("b", () =>
        {
            Directory.Delete(Path.Combine(_runs, "a"), recursive: true);
            return Stored("b", Verdict.Passed);
        });

        var result = await runs.RunAsync(new BatchPlan("suite", [Item("a"), Item("b")]));

        Assert.That((ExitCode.Of(result), result.Entries[1].Outcome), Is.EqualTo((code, BatchOutcome.Passed)));
    }

    [Test]
    public async Task JUnit_OfTwoSuitesSideBySide_HasBothUntilTheNextStarts()
    {
        Folder.KeepNotStarted("red", shard: null);
        Folder.KeepNotStarted("green", shard: null);
        var red = await new FakeRuns().With("a", Verdict.Failed).RunAsync(new BatchPlan("red", [Item("a")]));
        var green = await new FakeRuns().RunAsync(new BatchPlan("green", [Item("b")]));

        Array.ForEach([green, red, green], suite => Folder.Keep(suite));
        Assert.That(Report(), Is.EqualTo(("b a", 1)));

        Folder.KeepNotStarted("green", shard: null);
        Folder.Keep(green with { Started = green.Started.AddDays(1) });
        Assert.That(Report(), Is.EqualTo(("b", 0)));
    }

    [Test]
    public void Suite_ThatStartsWhileAnotherReplacesThePage_SetsNothingAside()
    {
        Folder.KeepNotStarted("red", shard: null);
        File.Delete(Folder.Page);

        Folder.KeepNotStarted("green", shard: null);

        Assert.That(Directory.GetFiles(_runs).Select(Path.GetFileName), Is.EquivalentTo(["junit.xml", "suite.html"]));
    }

    private (string Suites, int Failures) Report()
    {
        var root = XElement.Load(Folder.JUnit);
        return (string.Join(' ', root.Elements().Attributes("name").Select(name => name.Value)), (int)root.Attribute("failures")!);
    }

    private RunResult Stored(string name, Verdict verdict)
    {
        var folder = Directory.CreateDirectory(Path.Combine(_runs, name)).FullName;
        File.WriteAllText(RunFiles.In(folder).History, "");
        return Result(Judgement(name, Finding("lost", verdict)) with { Folder = folder });
    }
}
