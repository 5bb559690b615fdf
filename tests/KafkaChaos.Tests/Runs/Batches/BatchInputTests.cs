using KafkaChaos.Runs;
using NUnit.Framework;
using static KafkaChaos.Tests.Commands.FakeRuns;

namespace KafkaChaos.Tests.Runs;

public sealed class BatchInputTests
{
    private static readonly BatchItem[] Items = [Item("a", "zone"), Item("b", "zone, kraft"), Item("c")];

    private string _folder = "";

    [SetUp]
    public void MakeFolder() => _folder = Directory.CreateTempSubdirectory("kafkachaos-batch-").FullName;

    [TearDown]
    public void RemoveFolder() => Directory.Delete(_folder, recursive: true);

    [TestCase("", "", "abc")]
    [TestCase("zone", "", "ab")]
    [TestCase("kraft c", "", "bc")]
    [TestCase("", "kraft", "ac")]
    [TestCase("zone", "a", "b")]
    public void ScenariosAreChosenByNameAndTag(string only, string skip, string chosen) =>
        Assert.That(string.Concat(BatchInput.Choose(Items, only.Split(' ', StringSplitOptions.RemoveEmptyEntries), skip.Split(' ', StringSplitOptions.RemoveEmptyEntries)).Select(item => item.Name)), Is.EqualTo(chosen));

    [TestCase("", "", "own")]
    [TestCase("", "zone", "own")]
    [TestCase("", "known-bug", "bug own")]
    [TestCase("", "bug", "bug")]
    [TestCase("known-bugs/", "", "bug")]
    [TestCase("known-bugs/bug.yaml", "", "bug")]
    public void KnownBug_InASubfolderOfASuite_RunsOnlyIfAskedFor(string path, string only, string chosen)
    {
        var text = Item("any", "known-bug, zone").Read.Text;
        Directory.CreateDirectory(Path.Combine(_folder, "known-bugs"));
        File.WriteAllText(Path.Combine(_folder, "known-bugs", "bug.yaml"), text);
        File.WriteAllText(Path.Combine(_folder, "own.yaml"), text);

        var items = BatchInput.Read([Path.Combine(_folder, path)]).Items;

        var names = BatchInput.Choose(items, only.Length == 0 ? [] : [only], []).Select(item => item.Name);
        Assert.That(string.Join(' ', names), Is.EqualTo(chosen));
        Assert.That(TestScenario.In(_folder).Select(scenario => scenario.Name), Is.EqualTo((string[])["own"]));
    }

    [Test]
    public void AMistypedTagIsRefused()
    {
        var refused = Assert.Throws<ScenarioException>(() => BatchInput.Choose(Items, [], ["krfat"]))!;
        Assert.That(refused.Message, Is.EqualTo("--skip: no scenario has that name or tag; given krfat; did you mean kraft?; allowed: a, b, c, kraft, zone"));
    }

    [Test]
    public void OfAFolderScenariosAreRunAndTheRestIsPassedOver()
    {
        var right = Item("x").Read.Text;
        Write("one.yaml", right);
        Write("recordings.yaml", right[..right.IndexOf("steps:", StringComparison.Ordinal)]);
        Write("layout.yaml", "zones: { a: { zookeeper: 1 } }\nzookeeper: { version: 3.9.4 }\n");
        var input = BatchInput.Read([_folder]);
        Assert.That(input.HasErrors, Is.False, string.Join('\n', input.Problems));
        Assert.That(input.Items.Select(item => (item.Name, item.Skipped is null)), Is.EqualTo(new[] { ("one", true), ("recordings", false) }));
    }

    [Test]
    public void ATopologyThatIsNamedIsRefused() =>
        Assert.That(BatchInput.Read([Write("layout.yaml", "zones: { a: { zookeeper: 1 } }\nzookeeper: { version: 3.9.4 }\n")]).Problems.Select(problem => problem.Message), Is.EqualTo((string[])["a topology has no steps; give a scenario"]));

    [Test]
    public void TwoFilesOfOneNameKeepApart()
    {
        var right = Item("x").Read.Text;
        string[] files = [Write("old/lose.yaml", right), Write("new/lose.yaml", right)];
        Assert.That(BatchInput.Read(files).Items.Select(item => item.Name), Is.EqualTo(files.Select(file => file[..^".yaml".Length])));
    }

    private string Write(string name, string text)
    {
        var path = Path.Combine(_folder, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
        return path;
    }
}
